package com.rechain.dao.proposal.proposal.state;

import java.time.Instant;
import java.util.List;

/** {@link ProposalState#at} as an SQL condition on the table {@code proposal}, for lists. */
public record StatePredicate(String sql, List<Object> parameters) {
    private static final String RUNNING = "p.status = 'PUBLISHED' AND p.outcome IS NULL";
    private static final String DECIDED = "p.status = 'CONCLUDED' AND p.outcome = ?";
    private static final String YES_OR_NO = "p.voting_system IN ('basic', 'optimistic')";
    private static final String PASSED =
            "p.status IN ('CONCLUDED', 'TIMELOCKED', 'FALTERED', 'EXECUTED') AND p.outcome = 'SUCCEEDED'";
    private static final String FAILED =
            "p.status = 'VETOED' OR p.status = 'CONCLUDED' AND p.outcome IN ('DEFEATED', 'VETOED')";

    /**
     * The condition that is true for exactly the rows whose state at {@code now} is {@code state}.
     */
    public static StatePredicate of(ProposalState state, Instant now) {
        return switch (state) {
            case DRAFT, SIGNING, CANCELED, EXECUTED -> of("p.status = ?", state.name());
            case HELD -> of("p.status = 'PUBLISHED' AND p.outcome = 'HELD'");
            case COMPLETED -> of(DECIDED, ProposalOutcome.SUCCEEDED.name());
            case DEFEATED, NO_QUORUM, TIED, SURVEY_DONE -> of(DECIDED, state.name());
            case VETOED -> of("(p.status = 'VETOED' OR " + DECIDED + ")", state.name());
            case CHALLENGE ->
                    of(
                            "p.status IN ('TIMELOCKED', 'FALTERED') AND p.challenge_ends_at > ? AND p.expires_at > ?",
                            now,
                            now);
            case QUEUED ->
                    of(
                            "p.status = 'TIMELOCKED' AND p.challenge_ends_at <= ? AND p.expires_at > ?",
                            now,
                            now);
            case EXECUTED_WITH_ERRORS ->
                    of(
                            "p.status = 'FALTERED' AND p.challenge_ends_at <= ? AND p.expires_at > ?",
                            now,
                            now);
            case EXPIRED -> of("p.status IN ('TIMELOCKED', 'FALTERED') AND p.expires_at <= ?", now);
            case TALLYING -> of(RUNNING + " AND p.ends_at <= ?", now);
            case ACTIVE ->
                    of(
                            RUNNING
                                    + " AND p.ends_at > ? AND p.starts_at <= ? AND"
                                    + " p.electorate_ready_at <= ?",
                            now,
                            now,
                            now);
            case PENDING ->
                    of(
                            RUNNING
                                    + " AND p.ends_at > ? AND (p.starts_at > ? OR"
                                    + " p.electorate_ready_at IS NULL OR p.electorate_ready_at >"
                                    + " ?)",
                            now,
                            now,
                            now);
        };
    }

    /** The condition for the rows in {@code stage}. Each row is in exactly one stage. */
    public static StatePredicate of(ProposalStage stage, Instant now) {
        return switch (stage) {
            case DRAFT -> of(ProposalState.DRAFT, now);
            case UPCOMING -> {
                StatePredicate pending = of(ProposalState.PENDING, now);
                yield new StatePredicate(
                        "(p.status = 'SIGNING' OR " + pending.sql() + ")", pending.parameters());
            }
            case OPEN -> of(ProposalState.ACTIVE, now);
            case ACCEPTED -> of(YES_OR_NO + " AND " + PASSED);
            case REJECTED -> of(YES_OR_NO + " AND (" + FAILED + ")");
            case CLOSED ->
                    of(
                            "p.status NOT IN ('DRAFT', 'SIGNING') AND NOT (%s AND p.ends_at > ?) AND NOT (%s AND (%s OR %s))"
                                    .formatted(RUNNING, YES_OR_NO, PASSED, FAILED),
                            now);
        };
    }

    /** The condition for the rows of all stages but {@code OPEN} and {@code UPCOMING}. */
    public static StatePredicate neitherOpenNorUpcoming(Instant now) {
        return of("p.status <> 'SIGNING' AND NOT (" + RUNNING + " AND p.ends_at > ?)", now);
    }

    private static StatePredicate of(String sql, Object... parameters) {
        return new StatePredicate(sql, List.of(parameters));
    }
}
