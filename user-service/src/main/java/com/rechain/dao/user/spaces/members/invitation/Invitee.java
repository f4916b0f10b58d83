package com.rechain.dao.user.spaces.members.invitation;

import com.rechain.dao.user.shared.text.email.EmailAddress;
import java.util.UUID;

/** Whom an invitation is for. */
public sealed interface Invitee {
    record Account(UUID id) implements Invitee {}

    /**
     * The person who reads the mail of an address.
     *
     * @param text as it was written
     * @param mailbox the same for all spellings
     */
    record Address(String text, String mailbox) implements Invitee {
        public static Address of(EmailAddress email) {
            return new Address(email.text(), email.mailbox());
        }
    }

    /** Everyone who has the link. */
    record LinkHolder() implements Invitee {}

    /** Whether an account can accept whose holder has the invitation. */
    default boolean canBe(UUID accountId) {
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
