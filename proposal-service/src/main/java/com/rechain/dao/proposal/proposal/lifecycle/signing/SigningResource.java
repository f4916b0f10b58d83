package com.rechain.dao.proposal.proposal.lifecycle.signing;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import com.rechain.dao.proposal.proposal.lifecycle.LifecycleResponses;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalPermissions;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalPermissions.CallerRole;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP routes for signing a proposal. */
@Path("/api/v1/proposals/{id}/sign")
@Tag(name = "proposals")
@RunOnVirtualThread
@Problems({"not-found", "membership-unknown"})
public class SigningResource {
    private final SigningService signing;
    private final ProposalAccess access;
    private final ProposalPermissions permissions;
    private final SpacePermissions spaces;
    private final SignatureReads reads;
    private final CurrentCaller caller;

    SigningResource(
            SigningService signing,
            ProposalAccess access,
            ProposalPermissions permissions,
            SpacePermissions spaces,
            SignatureReads reads,
            CurrentCaller caller) {
        this.signing = signing;
        this.access = access;
        this.permissions = permissions;
        this.spaces = spaces;
        this.reads = reads;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "signatures",
            summary = "Lists who signed a proposal, the first signature first")
    @APIResponse(
            responseCode = "200",
            description = "The signatures",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema =
                                    @Schema(
                                            type = SchemaType.ARRAY,
                                            implementation = SignatureView.class)))
    public Response signatures(@PathParam("id") UUID id) {
        return access.whenVisible(
                id, caller.userId().orElse(null), _ -> Response.ok(reads.list(id)).build());
    }

    @POST
    @Authenticated
    @Operation(
            operationId = "signProposal",
            summary = "Signs a proposal, which it may need before the vote",
            description =
                    "For members other than the author, in a role that the space accepts. Signing again changes nothing. The last"
                            + " signature that is needed publishes the proposal for the vote.")
    @APIResponseSchema(value = ProposalView.class, responseDescription = "The proposal")
    @Problems({"forbidden", "own-proposal", "state-conflict"})
    @Problems("schedule-passed: too little time is left for the vote")
    @Problems("space-closed")
    public Response sign(@PathParam("id") UUID id) {
        UUID userId = caller.require().userId();
        return access.whenVisible(
                id,
                userId,
                row ->
                        spaces.refusalIfClosed(row.spaceId())
                                .map(ProblemResponses::of)
                                .orElseGet(() -> sign(row, userId)));
    }

    @DELETE
    @Authenticated
    @Operation(
            operationId = "unsignProposal",
            summary = "Removes the caller's signature, as long as more are needed")
    @APIResponseSchema(value = ProposalView.class, responseDescription = "The proposal")
    @Problems("state-conflict")
    public Response unsign(@PathParam("id") UUID id) {
        UUID userId = caller.require().userId();
        return access.whenVisible(
                id, userId, _ -> LifecycleResponses.of(signing.unsign(id, userId)));
    }

    private Response sign(ProposalRow row, UUID userId) {
        return switch (permissions.role(row, userId)) {
            case CallerRole.Known(var role) ->
                    LifecycleResponses.of(signing.sign(row.id(), userId, role));
            case CallerRole.Unknown _ -> ProblemResponses.of(ProposalProblem.membershipUnknown());
        };
    }
}
