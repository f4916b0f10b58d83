package com.rechain.dao.user.spaces.members.invitation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.weight.Weight;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The role, weight and message that an invitation offers.
 *
 * @param weight null for the weight that the space gives
 * @param message a few words for the person; may be empty
 * @param name what the inviter calls the person; only for an invitation by address
 * @param locale the language of the person, as a BCP 47 tag; only for an invitation by address
 */
public record Offer(
        SpaceRole role,
        @Nullable Weight weight,
        String message,
        // Without nulls, so that a request without them keeps the hash of its idempotency key.
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String name,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String locale) {

    /** An offer without a name and a language. */
    public Offer(SpaceRole role, @Nullable Weight weight, String message) {
        this(role, weight, message, null, null);
    }

    /** This offer as it is stored. Accounts have a name and a language of their own. */
    Offer to(Invitee invitee) {
        return invitee instanceof Invitee.Address ? this : new Offer(role, weight, message);
    }

    /** Whether both make the person the same member. */
    boolean equalsExceptMessage(Offer other) {
        return role == other.role && Objects.equals(weight, other.weight);
    }
}
