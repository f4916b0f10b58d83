package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.user.shared.text.email.EmailAddress;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A person whom a space knows: a member, a former member without an address, or an invitee.
 *
 * @param id of the account or the invitation
 * @param name empty if an invitation has none
 * @param address the confirmed, invited or shared one
 * @param isCurrent false for a former member, and for an invitation that is not open any more
 */
record KnownPerson(UUID id, String name, @Nullable String address, boolean isCurrent) {

    /** The address in the form that all of its spellings have; empty if there is none. */
    String mailbox() {
        return mailbox(address);
    }

    static String mailbox(@Nullable String address) {
        return Optional.ofNullable(address)
                .flatMap(EmailAddress::parse)
                .map(EmailAddress::mailbox)
                .orElse("");
    }
}
