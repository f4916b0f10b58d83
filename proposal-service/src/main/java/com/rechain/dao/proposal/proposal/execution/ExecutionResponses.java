package com.rechain.dao.proposal.proposal.execution;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.access.AccessOutcome;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The HTTP responses for the outcomes of retrying and marking actions. */
final class ExecutionResponses {
    private ExecutionResponses() {}

    static Response of(ExecutionOutcome outcome) {
        return switch (outcome) {
            case ExecutionOutcome.Changed(ExecutionView execution) ->
                    Response.accepted(execution).build();
            case ExecutionOutcome.Gone(UUID id) -> ProblemResponses.of(AccessOutcome.notFound(id));
            case ExecutionOutcome.NotOpen(ProposalState actual, Instant eta) ->
                    ProblemResponses.of(notOpen(actual, eta));
            case ExecutionOutcome.WaitsForPredecessor(ProposalState actual, UUID predecessorId) ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT
                                    .with(
                                            "The actions wait until the predecessor is executed. Then they are carried out without a retry.")
                                    .and("state", actual)
                                    .and("predecessorId", predecessorId));
            case ExecutionOutcome.ActionRunning _ ->
                    ProblemResponses.of(ProposalProblem.executionUnderWay());
            case ExecutionOutcome.NotNextManualAction(int position) ->
                    ProblemResponses.of(
                            ProposalProblem.ACTION_NOT_OPEN
                                    .with(
                                            "Only a manual action can be marked as done, and only after all actions before it are done.")
                                    .and("position", position));
        };
    }

    private static Problem notOpen(ProposalState actual, @Nullable Instant eta) {
        Problem problem =
                PlatformProblem.STATE_CONFLICT
                        .with(
                                eta == null
                                        ? "No actions can be carried out while the proposal is %s."
                                                .formatted(actual)
                                        : "No actions can be carried out before %s. The proposal is %s."
                                                .formatted(eta, actual))
                        .and("state", actual);
        return eta == null ? problem : problem.and("eta", eta);
    }
}
