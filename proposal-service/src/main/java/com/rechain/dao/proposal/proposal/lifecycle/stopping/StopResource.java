package com.rechain.dao.proposal.proposal.lifecycle.stopping;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import com.rechain.dao.proposal.proposal.lifecycle.LifecycleOutcome;
import com.rechain.dao.proposal.proposal.lifecycle.LifecycleResponses;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalPermissions;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalPermissions.CallerRole;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for canceling and vetoing a proposal. */
@Path("/api/v1/proposals/{id}")
@Tag(name = "proposals")
@Authenticated
@Consumes(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems({"forbidden", "not-found", "state-conflict"})
@Problems("execution-under-way: try again")
@Problems({"idempotency-key-reused", "membership-unknown"})
public class StopResource {
    private final StopService stops;
    private final ProposalAccess access;
    private final ProposalPermissions permissions;
    private final IdempotencyKeys idempotency;
    private final CurrentCaller caller;

    StopResource(
            StopService stops,
            ProposalAccess access,
            ProposalPermissions permissions,
            IdempotencyKeys idempotency,
            CurrentCaller caller) {
        this.stops = stops;
        this.access = access;
        this.permissions = permissions;
        this.idempotency = idempotency;
        this.caller = caller;
    }

    @POST
    @Path("/cancel")
    @Operation(
            operationId = "cancelProposal",
            summary = "Cancels a published proposal",
            description =
                    "The author may do this until voting begins. Moderators, admins and owners may do it until the vote is decided, and"
                            + " guardians until the actions are carried out.")
    @APIResponseSchema(value = ProposalView.class, responseDescription = "The canceled proposal")
    public Response cancel(
            @PathParam("id") UUID id,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @Nullable StopRequest request) {
        return stop(id, request, key, "POST cancel", stops::cancel);
    }

    @POST
    @Path("/veto")
    @Operation(
            operationId = "vetoProposal",
            summary = "Vetoes the actions of a proposal that has succeeded",
            description =
                    "Possible in CHALLENGE and QUEUED, for the roles in the space's settings (timelock.vetoRoles) when the proposal was"
                            + " published. By default these are guardians.")
    @APIResponseSchema(value = ProposalView.class, responseDescription = "The vetoed proposal")
    public Response veto(
            @PathParam("id") UUID id,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @Nullable StopRequest request) {
        return stop(id, request, key, "POST veto", stops::veto);
    }

    /** Cancels or vetoes a proposal. */
    private interface Stop {
        LifecycleOutcome apply(UUID id, UUID userId, @Nullable SpaceRole role, String reason);
    }

    private Response stop(
            UUID id,
            @Nullable StopRequest request,
            @Nullable String key,
            String operation,
            Stop stop) {
        UUID userId = caller.require().userId();
        StopRequest given = request == null ? new StopRequest(null) : request;
        return access.whenVisible(
                id,
                userId,
                row -> {
                    Optional<FieldError> error = given.error();
                    if (error.isPresent()) {
                        return ProblemResponses.of(
                                PlatformProblem.MALFORMED_REQUEST
                                        .with(
                                                "`reason`: send a public reason of 1 to 5,000 characters.")
                                        .because(List.of(error.get())));
                    }
                    String reason = Objects.requireNonNull(given.reason());
                    return switch (permissions.roleToStop(row, userId)) {
                        case CallerRole.Known(var role) ->
                                idempotency.once(
                                        IdempotentRequest.of(id, userId, key, operation, given),
                                        () ->
                                                LifecycleResponses.of(
                                                        stop.apply(id, userId, role, reason)));
                        case CallerRole.Unknown _ ->
                                ProblemResponses.of(ProposalProblem.membershipUnknown());
                    };
                });
    }
}
