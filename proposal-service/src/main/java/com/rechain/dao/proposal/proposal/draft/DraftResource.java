package com.rechain.dao.proposal.proposal.draft;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.http.Created;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.access.AccessOutcome;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import com.rechain.dao.proposal.proposal.api.RequiredSpace;
import com.rechain.dao.proposal.proposal.schema.ContentSchema;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.space.permission.PermissionOutcome;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for creating, editing and deleting drafts. */
@Path("/api/v1/proposals")
@Tag(name = "proposals")
@Authenticated
@RunOnVirtualThread
@Problems("membership-unknown")
public class DraftResource {
    private static final String MERGE_PATCH = "application/merge-patch+json";

    private final DraftService drafts;
    private final DraftScales scales;
    private final ProposalAccess access;
    private final SpacePermissions permissions;
    private final IdempotencyKeys idempotency;
    private final CurrentCaller caller;
    private final ProposalConfig config;

    DraftResource(
            DraftService drafts,
            DraftScales scales,
            ProposalAccess access,
            SpacePermissions permissions,
            IdempotencyKeys idempotency,
            CurrentCaller caller,
            ProposalConfig config) {
        this.drafts = drafts;
        this.scales = scales;
        this.access = access;
        this.permissions = permissions;
        this.idempotency = idempotency;
        this.caller = caller;
        this.config = config;
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "createDraft",
            summary = "Creates a draft that only its author can see")
    @APIResponseSchema(
            value = ProposalView.class,
            responseCode = "201",
            responseDescription = "The draft")
    @Problems("malformed-request: errors lists every broken rule")
    @Problems("forbidden: not a member, or not in a role that may propose")
    @Problems("not-found: no such space")
    @Problems({"space-closed", "idempotency-key-reused"})
    public Response create(
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @Nullable DraftRequest request) {
        if (request == null || request.spaceId() == null) {
            return RequiredSpace.missing();
        }
        UUID userId = caller.require().userId();
        UUID spaceId = request.spaceId();
        return switch (permissions.admitToOpen(spaceId, userId, config.proposingRole())) {
            case PermissionOutcome.Refused(var problem) -> ProblemResponses.of(problem);
            case PermissionOutcome.Admitted _ -> {
                WeightScale scale = scales.ofRequest(spaceId, request.rules(), request.actions());
                yield idempotency.once(
                        IdempotentRequest.of(
                                spaceId, userId, key, "POST /api/v1/proposals", request),
                        () ->
                                created(
                                        drafts.create(
                                                userId,
                                                spaceId,
                                                request.content(),
                                                request.weightDecimals(),
                                                scale)));
            }
        };
    }

    @PATCH
    @Path("/{id}")
    @Consumes({MediaType.APPLICATION_JSON, MERGE_PATCH})
    @Operation(
            operationId = "editDraft",
            summary = "Edits a draft with a JSON merge patch",
            description =
                    "Fields in the patch replace the old ones, null removes one, and the rest stays. Every wording is kept as a version.")
    @RequestBody(content = @Content(schema = @Schema(implementation = ContentSchema.class)))
    @APIResponseSchema(value = ProposalView.class, responseDescription = "The draft as it is now")
    @Problems("malformed-request: errors lists every broken rule")
    @Problems("forbidden: not its author")
    @Problems("not-found")
    @Problems("state-conflict: it is published")
    @Problems("precondition-failed: it has changed since it was read")
    @Problems("precondition-required: If-Match is missing")
    public Response edit(
            @PathParam("id") UUID id,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @Nullable JsonNode patch)
            throws JsonProcessingException {
        UUID userId = caller.require().userId();
        IfMatch expected = new IfMatch(ifMatch);
        AccessOutcome found = access.onPrimary(id, userId);
        Response refusal = refusalFor(found, id, userId);
        if (refusal != null) {
            return refusal;
        }
        if (expected.isMissing()) {
            return ProblemResponses.of(
                    PlatformProblem.PRECONDITION_REQUIRED.with(
                            "`If-Match`: missing. Send the ETag of the draft, so that no other change is overwritten."));
        }
        if (patch == null) {
            return ProblemResponses.of(
                    PlatformProblem.MALFORMED_REQUEST.with(
                            "The request body must be a JSON object with the fields to change."));
        }
        WeightScale scale =
                found instanceof AccessOutcome.Visible(var row) ? scales.ofPatch(row, patch) : null;
        return response(drafts.edit(userId, id, expected, patch, scale));
    }

    @DELETE
    @Path("/{id}")
    @Operation(operationId = "discardDraft", summary = "Deletes a draft with all its versions")
    @APIResponse(responseCode = "204", description = "The draft was deleted")
    @Problems("forbidden: not its author")
    @Problems("not-found")
    @Problems("state-conflict: it is published; cancel it instead")
    @Problems("precondition-failed: it has changed since it was read")
    public Response discard(
            @PathParam("id") UUID id, @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch) {
        UUID userId = caller.require().userId();
        Response refusal = refusalFor(access.onPrimary(id, userId), id, userId);
        return refusal == null
                ? response(drafts.discard(userId, id, new IfMatch(ifMatch)))
                : refusal;
    }

    /**
     * A 404 if the caller may not see the proposal, a 403 if they are not its author, else null.
     */
    private static @Nullable Response refusalFor(AccessOutcome found, UUID id, UUID userId) {
        return switch (found) {
            case AccessOutcome.Hidden _ -> ProblemResponses.of(AccessOutcome.notFound(id));
            case AccessOutcome.Unknown _ ->
                    ProblemResponses.of(ProposalProblem.membershipUnknown());
            case AccessOutcome.Visible(var row) when !row.isWrittenBy(userId) ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Only the author may edit or delete the proposal."));
            case AccessOutcome.Visible _ -> null;
        };
    }

    private static Response created(DraftOutcome outcome) {
        if (outcome instanceof DraftOutcome.Written(ProposalView proposal)) {
            return Created.at("/api/v1/proposals/" + proposal.id())
                    .header(HttpHeaders.ETAG, proposal.etag())
                    .entity(proposal)
                    .build();
        }
        return response(outcome);
    }

    private static Response response(DraftOutcome outcome) {
        return switch (outcome) {
            case DraftOutcome.Written(ProposalView proposal) ->
                    Response.ok(proposal).header(HttpHeaders.ETAG, proposal.etag()).build();
            case DraftOutcome.Discarded _ -> Response.noContent().build();
            case DraftOutcome.Malformed(List<FieldError> errors) ->
                    ProblemResponses.of(
                            PlatformProblem.MALFORMED_REQUEST
                                    .with(
                                            "The draft was not stored, because some fields are invalid. See errors.")
                                    .because(errors));
            case DraftOutcome.Hidden(UUID id) -> ProblemResponses.of(AccessOutcome.notFound(id));
            case DraftOutcome.NotADraft(_, ProposalState actual) ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT
                                    .with(
                                            "The proposal is published, so it can no longer be changed.")
                                    .and("state", actual));
            case DraftOutcome.Stale(String etag) -> ProblemResponses.of(IfMatch.stale(etag));
        };
    }
}
