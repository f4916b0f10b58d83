package com.rechain.dao.proposal.proposal.state;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state of a proposal at an instant, as users see it. */
public enum ProposalState {
    /** Only its author can see it. */
    DRAFT,
    /** It is visible and frozen, but still lacks signatures for the vote. */
    SIGNING,
    /** It is published, and its vote has not opened yet. */
    PENDING,
    /** Its vote is open. */
    ACTIVE,
    /** Its vote has ended, and the result is not certified yet. */
    TALLYING,
    /** Its vote has ended. Nothing is decided until people have checked the result. */
    HELD,
    /** It has succeeded and has no actions. */
    COMPLETED,
    DEFEATED,
    NO_QUORUM,
    TIED,
    /** Its vote was a survey, which decides nothing. */
    SURVEY_DONE,
    /** Vetoed by the vote, or by a guardian before its actions were carried out. */
    VETOED,
    /** It has succeeded, and guardians have time to check its actions. */
    CHALLENGE,
    /** Its actions are waiting, or are being carried out. */
    QUEUED,
    /** All its actions are done. */
    EXECUTED,
    /** An action has failed. It can be retried until the proposal expires. */
    EXECUTED_WITH_ERRORS,
    /** Its deadline passed before all actions were done. No more are carried out. */
    EXPIRED,
    CANCELED;

    /**
     * The state of a proposal at {@code now}. All periods are half-open: at {@code startsAt} a vote
     * is open, at {@code endsAt} it is closed. {@link StatePredicate} has the same rule in SQL.
     */
    public static ProposalState at(Timeline row, Instant now) {
        return switch (row.status()) {
            case DRAFT -> DRAFT;
            case SIGNING -> SIGNING;
            case CANCELED -> CANCELED;
            case VETOED -> VETOED;
            case EXECUTED -> EXECUTED;
            case CONCLUDED -> decided(row.outcome());
            case TIMELOCKED -> timelockedState(timelockOf(row), QUEUED, now);
            case FALTERED -> timelockedState(timelockOf(row), EXECUTED_WITH_ERRORS, now);
            case PUBLISHED -> row.outcome() == null ? running(row, now) : decided(row.outcome());
        };
    }

    /** The next instant after {@code now} at which the state changes without an event. */
    public static Optional<Instant> nextChange(Timeline row, Instant now) {
        Stream<@Nullable Instant> lock =
                row.timelock() == null
                        ? Stream.of()
                        : Stream.of(row.timelock().challengeEndsAt(), row.timelock().expiresAt());
        return Stream.concat(Stream.of(row.opensAt(), row.endsAt()), lock)
                .filter(Objects::nonNull)
                .filter(instant -> instant.isAfter(now) && at(row, now) != at(row, instant))
                .min(Instant::compareTo);
    }

    private static ProposalState decided(@Nullable ProposalOutcome outcome) {
        if (outcome == null) {
            throw new IllegalArgumentException("A concluded proposal needs an outcome");
        }
        return outcome.state();
    }

    private static Timelock timelockOf(Timeline row) {
        return Objects.requireNonNull(row.timelock(), "The proposal has no timelock");
    }

    private static ProposalState timelockedState(
            Timelock lock, ProposalState afterChallenge, Instant now) {
        if (!now.isBefore(lock.expiresAt())) {
            return EXPIRED;
        }
        return now.isBefore(lock.challengeEndsAt()) ? CHALLENGE : afterChallenge;
    }

    private static ProposalState running(Timeline row, Instant now) {
        if (!now.isBefore(row.endsAt())) {
            return TALLYING;
        }
        Instant opensAt = row.opensAt();
        return opensAt == null || now.isBefore(opensAt) ? PENDING : ACTIVE;
    }
}
