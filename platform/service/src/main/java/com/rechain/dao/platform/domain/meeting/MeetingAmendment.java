package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A proposed new text for an agenda item of a meeting. It gets its own yes/no vote. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingAmendment(
        UUID id,
        UUID moverId,
        Instant movedAt,
        AmendmentState state,
        @Schema(description = "The hash of the text that it changes.") String baseHash,
        MeetingText text,
        MeetingRules voting,
        @Schema(description = "Why the chair has refused it.") @Nullable String reason,
        List<MeetingVote> votes) {

    /** The state of an amendment. */
    public enum AmendmentState {
        PROPOSED,
        ADMITTED,
        VOTING,
        /** By its vote, or by the chair without objection. */
        ADOPTED,
        /** By its vote. */
        REJECTED,
        /** By the chair. */
        REFUSED,
        /** Another amendment was adopted, so this one must be reworded. */
        OUTDATED,
        WITHDRAWN;

        /** Whether it is undecided and needs an action by its proposer or the chair. */
        public boolean waits() {
            return this == PROPOSED || this == ADMITTED || this == OUTDATED;
        }
    }

    public MeetingAmendment withState(AmendmentState updated) {
        return new MeetingAmendment(
                id, moverId, movedAt, updated, baseHash, text, voting, reason, votes);
    }

    public MeetingAmendment refused(String why) {
        return new MeetingAmendment(
                id, moverId, movedAt, AmendmentState.REFUSED, baseHash, text, voting, why, votes);
    }

    public MeetingAmendment withText(String base, MeetingText updated) {
        return new MeetingAmendment(
                id, moverId, movedAt, state, base, updated, voting, reason, votes);
    }

    public MeetingAmendment withRules(MeetingRules updated) {
        return new MeetingAmendment(
                id, moverId, movedAt, state, baseHash, text, updated, reason, votes);
    }

    public MeetingAmendment withVotes(List<MeetingVote> updated) {
        return new MeetingAmendment(
                id, moverId, movedAt, state, baseHash, text, voting, reason, updated);
    }
}
