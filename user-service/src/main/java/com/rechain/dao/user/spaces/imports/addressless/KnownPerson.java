package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.user.shared.text.email.EmailAddress;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A member, a former member without an email address, or an invitee of a space.
 *
 * @param id the id of the account or the invitation
 * @param name empty if an invitation has none
 * @param address the confirmed, invited or shared email address
 * @param isCurrent false for a former member, and for an invitation that is not open any more
 */
record KnownPerson(UUID id, String name, @Nullable String address, boolean isCurrent) {

    /** The normalized email address; empty if there is none. */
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
