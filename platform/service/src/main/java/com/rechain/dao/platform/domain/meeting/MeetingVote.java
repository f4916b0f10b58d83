package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** One vote on a meeting's agenda item or amendment. It is a proposal of its own. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingVote(
        UUID proposalId,
        VoteKind kind,
        @Schema(
                        description =
                                "The hash of the text of the item, the amendment or the second round.")
                String textHash,
        Instant openedAt,
        @Schema(description = "When it was held, if it was entered afterwards.")
                @Nullable Instant heldAt,
        @Schema(description = "The members who may not vote in it.") List<UUID> excluded,
        @Schema(
                        examples = "SUCCEEDED",
                        description = "The outcome of the proposal, or CANCELED. Null until then.")
                @Nullable String outcome,
        @Schema(description = "The second round that the chair can open after it.")
                @Nullable MeetingMotion secondRound,
        @Schema(description = "The chair's declaration, for the minutes.") String declaration,
        @Schema(description = "The account that has canceled it; only zeros for the platform.")
                @Nullable UUID canceledBy,
        @Nullable String cancelReason,
        @Schema(description = "Whether it has ended without a ballot, and so has decided nothing.")
                Boolean noBallots,
        @Schema(description = "The choices that have won.") List<String> winners) {

    /** The outcome of a vote that has no result. */
    public static final String CANCELED = "CANCELED";

    /** How a vote relates to the one before it. */
    public enum VoteKind {
        FIRST,
        AGAIN,
        SECOND_ROUND
    }

    /** Fills in defaults for the fields that older releases did not store. */
    public MeetingVote {
        noBallots = Objects.requireNonNullElse(noBallots, false);
        winners = Objects.requireNonNullElse(winners, List.of());
    }

    /** A vote that has just been opened. */
    public static MeetingVote opened(
            UUID proposalId,
            VoteKind kind,
            String textHash,
            Instant at,
            @Nullable Instant heldAt,
            List<UUID> excluded) {
        return new MeetingVote(
                proposalId,
                kind,
                textHash,
                at,
                heldAt,
                excluded,
                null,
                null,
                "",
                null,
                null,
                false,
                List.of());
    }

    /** Whether the vote was canceled or got no ballots, and so left its item unchanged. */
    public boolean countsForNothing() {
        return noBallots || CANCELED.equals(outcome);
    }

    public MeetingVote decided(String result, @Nullable MeetingMotion nextRound, List<String> won) {
        return ended(result, nextRound, null, null, false, won);
    }

    public MeetingVote endedWithoutBallots(String result) {
        return ended(result, null, null, null, true, List.of());
    }

    public MeetingVote canceled(UUID by, String reason) {
        return ended(CANCELED, null, by, reason, false, List.of());
    }

    private MeetingVote ended(
            String result,
            @Nullable MeetingMotion nextRound,
            @Nullable UUID by,
            @Nullable String reason,
            boolean withoutBallots,
            List<String> won) {
        return new MeetingVote(
                proposalId,
                kind,
                textHash,
                openedAt,
                heldAt,
                excluded,
                result,
                nextRound,
                declaration,
                by,
                reason,
                withoutBallots,
                won);
    }

    public MeetingVote withDeclaration(String text) {
        return new MeetingVote(
                proposalId,
                kind,
                textHash,
                openedAt,
                heldAt,
                excluded,
                outcome,
                secondRound,
                text,
                canceledBy,
                cancelReason,
                noBallots,
                winners);
    }
}
