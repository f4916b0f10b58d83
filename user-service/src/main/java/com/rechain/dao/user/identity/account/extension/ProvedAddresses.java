package com.rechain.dao.user.identity.account.extension;

import java.util.UUID;

/** Gives an account the memberships that are reserved for its confirmed email address. */
public interface ProvedAddresses {

    /**
     * Call it when the holder has just proved the address, and after that has been committed: it
     * locks rosters, which come before accounts. An address that was confirmed before it was
     * invited gives nothing.
     *
     * @return the id under which the person goes on. It is another one if the account was merged
     *     into that of a member
     */
    UUID takeOverMemberships(UUID accountId);
}
