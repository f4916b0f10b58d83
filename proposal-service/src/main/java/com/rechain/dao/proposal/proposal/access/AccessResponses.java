package com.rechain.dao.proposal.proposal.access;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.ProposalRow;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import java.util.function.Function;

/** The HTTP responses of all routes to callers who may not see a proposal. */
public final class AccessResponses {
    private AccessResponses() {}

    /**
     * Runs {@code action} if the caller may see the space's published proposals; else 404 or 503.
     *
     * @param action receives whether everyone may see the proposal
     */
    public static Response whenVisible(
            SpaceAccess access, UUID id, Function<Boolean, Response> action) {
        return switch (access) {
            case OPEN, MEMBERS -> action.apply(access == SpaceAccess.OPEN);
            case HIDDEN -> ProblemResponses.of(AccessOutcome.notFound(id));
            case UNKNOWN -> ProblemResponses.of(ProposalProblem.membershipUnknown());
        };
    }

    /**
     * The response of {@code action} if the caller may see the proposal {@code id}; else a 404, or
     * a 503 if this cannot be checked now.
     */
    public static Response whenVisible(
            AccessOutcome outcome, UUID id, Function<ProposalRow, Response> action) {
        return switch (outcome) {
            case AccessOutcome.Visible(ProposalRow row) -> action.apply(row);
            case AccessOutcome.Hidden _ -> ProblemResponses.of(AccessOutcome.notFound(id));
            case AccessOutcome.Unknown _ ->
                    ProblemResponses.of(ProposalProblem.membershipUnknown());
        };
    }
}
