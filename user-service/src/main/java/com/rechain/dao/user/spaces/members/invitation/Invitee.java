package com.rechain.dao.user.spaces.members.invitation;

import com.rechain.dao.user.shared.text.email.EmailAddress;
import java.util.UUID;

/** The recipient of an invitation. */
public sealed interface Invitee {
    record Account(UUID id) implements Invitee {}

    /**
     * The owner of an email address.
     *
     * @param text the address as it was written
     * @param mailbox the normalized address
     */
    record Address(String text, String mailbox) implements Invitee {
        public static Address of(EmailAddress email) {
            return new Address(email.text(), email.mailbox());
        }
    }

    /** Everyone who has the link. */
    record LinkHolder() implements Invitee {}

    /** Whether this account may accept: any may, unless a different account was invited. */
    default boolean mayBeAcceptedBy(UUID accountId) {
        return !(this instanceof Account(UUID id)) || id.equals(accountId);
    }

    default InvitationKind kind() {
        return switch (this) {
            case Account _ -> InvitationKind.ACCOUNT;
            case Address _ -> InvitationKind.ADDRESS;
            case LinkHolder _ -> InvitationKind.LINK;
        };
    }
}
