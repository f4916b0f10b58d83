package com.rechain.dao.user.spaces.governance.execution;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.Problem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;

/** Executes the actions of passed proposals (roles, settings) for proposal-service. */
@Path("/internal/v1/spaces/{spaceId}/executions/{executionId}")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalExecutionResource {
    private final ExecutionService executions;

    InternalExecutionResource(ExecutionService executions) {
        this.executions = executions;
    }

    /** The response to an execution: a human-readable sentence that says what was done. */
    public record ExecutionResult(String result) {}

    @PUT
    public Response execute(
            @PathParam("spaceId") UUID spaceId,
            @PathParam("executionId") UUID executionId,
            @NotNull @Valid ExecutionRequest request) {
        return switch (executions.execute(spaceId, executionId, request)) {
            case ExecutionOutcome.Done(String result) ->
                    Response.ok(new ExecutionResult(result)).build();
            case ExecutionOutcome.Refused(Problem problem) -> ProblemResponses.of(problem);
        };
    }
}
