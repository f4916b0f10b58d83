package com.rechain.dao.proposal.proposal.execution;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalPermissions;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalPermissions.CallerRole;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for the execution of a proposal's actions. */
@Path("/api/v1/proposals/{id}")
@Tag(name = "proposals")
@RunOnVirtualThread
@Problems({"not-found", "membership-unknown"})
public class ExecutionResource {
    private final ManualExecution executions;
    private final ProposalAccess access;
    private final ProposalPermissions permissions;
    private final CurrentCaller caller;

    ExecutionResource(
            ManualExecution executions,
            ProposalAccess access,
            ProposalPermissions permissions,
            CurrentCaller caller) {
        this.executions = executions;
        this.access = access;
        this.permissions = permissions;
        this.caller = caller;
    }

    @GET
    @Path("/execution")
    @Operation(
            operationId = "execution",
            summary = "Shows the actions of a proposal with every attempt")
    @APIResponseSchema(
            value = ExecutionView.class,
            responseDescription = "The actions and their attempts")
    public Response execution(@PathParam("id") UUID id) {
        return access.whenVisible(
                id, caller.userId().orElse(null), row -> Response.ok(executions.view(row)).build());
    }

    @POST
    @Path("/execute")
    @Authenticated
    @Operation(
            operationId = "retryExecution",
            summary = "Retries all actions that are not done",
            description = "For admins and owners, from the eta until the proposal expires.")
    @APIResponseSchema(
            value = ExecutionView.class,
            responseCode = "202",
            responseDescription = "The actions will be retried")
    @Problems("forbidden")
    @Problems(
            "state-conflict, with eta if it is too early, or with predecessorId if the actions wait for that proposal")
    @Problems("execution-under-way: an action is being carried out")
    public Response execute(@PathParam("id") UUID id) {
        UUID userId = caller.require().userId();
        return access.whenVisible(
                id, userId, row -> asAdmin(row, userId, () -> executions.retry(id)));
    }

    @POST
    @Path("/actions/{position}/done")
    @Authenticated
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "noteActionDone",
            summary = "Marks a manual action as done",
            description = "For admins and owners, when the actions before it are done.")
    @APIResponseSchema(
            value = ExecutionView.class,
            responseCode = "202",
            responseDescription = "The action is marked as done, and the next ones are carried out")
    @Problems({"forbidden", "state-conflict", "execution-under-way", "action-not-open"})
    public Response done(
            @PathParam("id") UUID id,
            @PathParam("position") int position,
            @Nullable NoteRequest request) {
        UUID userId = caller.require().userId();
        NoteRequest given = request == null ? new NoteRequest(null) : request;
        Optional<FieldError> error = given.error();
        if (error.isPresent()) {
            return ProblemResponses.of(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("`note`: send a public note of 1 to 5,000 characters.")
                            .because(List.of(error.get())));
        }
        String note = Objects.requireNonNull(given.note());
        return access.whenVisible(
                id,
                userId,
                row -> asAdmin(row, userId, () -> executions.markDone(id, position, userId, note)));
    }

    private Response asAdmin(ProposalRow row, UUID userId, Supplier<ExecutionOutcome> request) {
        return switch (permissions.role(row, userId)) {
            case CallerRole.Known(SpaceRole role)
                    when role != null && role.isAtLeast(SpaceRole.ADMIN) ->
                    ExecutionResponses.of(request.get());
            case CallerRole.Known _ ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Only admins and owners of the space may retry actions or mark them as done."));
            case CallerRole.Unknown _ -> ProblemResponses.of(ProposalProblem.membershipUnknown());
        };
    }
}
