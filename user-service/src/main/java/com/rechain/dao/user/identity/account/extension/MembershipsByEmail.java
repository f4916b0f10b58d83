package com.rechain.dao.user.identity.account.extension;

import java.util.UUID;

/** Gives an account the memberships that are reserved for its confirmed email address. */
public interface MembershipsByEmail {

    /**
     * Call this after the email confirmation has committed, because it locks spaces' member lists,
     * which must be locked before accounts. An address that was confirmed before it was invited
     * gets no membership.
     *
     * @return the user's account id from now on. It changes if the account was merged into a
     *     member's
     */
    UUID takeOverMemberships(UUID accountId);
}
