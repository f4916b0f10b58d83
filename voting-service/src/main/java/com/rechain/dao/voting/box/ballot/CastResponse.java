package com.rechain.dao.voting.box.ballot;

/**
 * The writer's response to a ballot: the outcome, and how fresh a later read must be to include the
 * ballot.
 *
 * @param freshness microseconds on the primary's clock after the commit; 0 if nothing was committed
 */
public record CastResponse(CastOutcome outcome, long freshness) {
    public static CastResponse of(CastOutcome outcome) {
        return new CastResponse(outcome, 0);
    }
}
