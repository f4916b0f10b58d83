package com.rechain.dao.user.spaces.members.invitation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.weight.Weight;
import org.jspecify.annotations.Nullable;

/**
 * The role, weight and message that an invitation offers.
 *
 * @param weight null for the space's default weight
 * @param message a few words for the person; may be empty
 * @param name the person's name; only for an invitation by email address
 * @param locale the person's language, as a BCP 47 tag; only for an invitation by email address
 */
public record InvitationOffer(
        SpaceRole role,
        @Nullable Weight weight,
        String message,
        // Nulls are omitted, so that the idempotency hash of older requests stays the same.
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String name,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String locale) {

    public InvitationOffer(SpaceRole role, @Nullable Weight weight, String message) {
        this(role, weight, message, null, null);
    }

    /** The offer to store. Keeps name and language only for invitations by email address. */
    InvitationOffer storedFor(Invitee invitee) {
        return invitee instanceof Invitee.Address
                ? this
                : new InvitationOffer(role, weight, message);
    }
}
