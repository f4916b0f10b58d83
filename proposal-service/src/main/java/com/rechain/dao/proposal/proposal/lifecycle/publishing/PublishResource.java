package com.rechain.dao.proposal.proposal.lifecycle.publishing;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import com.rechain.dao.proposal.proposal.lifecycle.LifecycleResponses;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalPermissions;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalPermissions.PublishPermission;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP route for publishing a draft. */
@Path("/api/v1/proposals/{id}")
@Tag(name = "proposals")
@Authenticated
@RunOnVirtualThread
public class PublishResource {
    private final PublishService service;
    private final ProposalAccess access;
    private final ProposalPermissions permissions;
    private final IdempotencyKeys idempotency;
    private final CurrentCaller caller;

    PublishResource(
            PublishService service,
            ProposalAccess access,
            ProposalPermissions permissions,
            IdempotencyKeys idempotency,
            CurrentCaller caller) {
        this.service = service;
        this.access = access;
        this.permissions = permissions;
        this.idempotency = idempotency;
        this.caller = caller;
    }

    @POST
    @Path("/publish")
    @Operation(
            operationId = "publishProposal",
            summary = "Publishes a draft",
            description =
                    "Freezes the wording, the rules, the actions and the settings of the space. The electorate is frozen at startsAt. If"
                            + " other members must sign first, the proposal is SIGNING until they have. If-Match is optional.")
    @APIResponseSchema(value = ProposalView.class, responseDescription = "The published proposal")
    @Problems(
            "forbidden: not the author, or not in a role that may publish (with actions: proposing.actionsRole)")
    @Problems("proposal-threshold: too little own weight")
    @Problems("not-found")
    @Problems("state-conflict: not a draft")
    @Problems("schedule-passed: edit startsAt or endsAt")
    @Problems("text-unfit: edit the texts in errors")
    @Problems({"predecessor-unknown", "default-rules-unfit", "too-many-proposals", "action-unfit"})
    @Problems({"weights-do-not-fit", "too-heavy-for-secret", "space-closed", "space-limit-reached"})
    @Problems("token-not-ready: the holders are still being found, or cannot be listed")
    @Problems("token-rules-unfit: edit the rules in errors")
    @Problems("precondition-failed: the draft has changed since it was read")
    @Problems({"idempotency-key-reused", "membership-unknown"})
    public Response publish(
            @PathParam("id") UUID id,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key) {
        UUID userId = caller.require().userId();
        return access.whenVisible(
                id,
                userId,
                row ->
                        switch (permissions.checkPublishing(row, userId)) {
                            case PublishPermission.Refused(Problem problem) ->
                                    ProblemResponses.of(problem);
                            case PublishPermission.Granted granted ->
                                    idempotency.once(
                                            IdempotentRequest.of(
                                                    id, userId, key, "POST publish", null),
                                            () ->
                                                    LifecycleResponses.of(
                                                            service.publish(
                                                                    id,
                                                                    new IfMatch(ifMatch),
                                                                    granted)));
                        });
    }
}
