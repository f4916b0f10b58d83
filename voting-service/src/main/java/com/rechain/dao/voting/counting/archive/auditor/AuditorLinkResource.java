package com.rechain.dao.voting.counting.archive.auditor;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.space.SpaceRoles;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP routes by which admins create and revoke the auditor's link of a vote. */
@Path("/api/v1/proposals/{id}/auditor-link")
@Tag(name = "votes")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@APIResponse(
        responseCode = "200",
        description = "The link as it is now",
        content = @Content(schema = @Schema(implementation = AuditorLinkView.class)))
@Problems("forbidden: you are no owner or admin")
@Problems("not-found: no such proposal, or you are no member of its space")
@Problems("unavailable: the membership cannot be checked now")
public class AuditorLinkResource {
    static final String ONLY_ADMINS = "Only owners and admins give links to auditors.";

    private final BoxAccess boxes;
    private final SpaceRoles roles;
    private final AuditorLinks links;
    private final CurrentCaller caller;

    AuditorLinkResource(
            BoxAccess boxes, SpaceRoles roles, AuditorLinks links, CurrentCaller caller) {
        this.boxes = boxes;
        this.roles = roles;
        this.links = links;
        this.caller = caller;
    }

    @GET
    @Operation(operationId = "auditorLink", summary = "Whether a vote has a link for an auditor")
    public Response read(@PathParam("id") UUID proposalId) {
        return asAdmin(proposalId, this::find);
    }

    @POST
    @Operation(
            operationId = "makeAuditorLink",
            summary =
                    "Makes a link that reads this vote, its archive and the names of its voters without an account",
            description = "It lasts 90 days, and ends the link that the vote had before.")
    public Response make(@PathParam("id") UUID proposalId) {
        return asAdmin(proposalId, box -> links.create(AuditScope.ofVote(box)));
    }

    @DELETE
    @Operation(operationId = "endAuditorLink", summary = "Ends the auditor's link of a vote")
    public Response end(@PathParam("id") UUID proposalId) {
        return asAdmin(
                proposalId,
                box -> {
                    links.revoke(proposalId);
                    return new AuditorLinkView(null, null);
                });
    }

    private AuditorLinkView find(Box box) {
        return new AuditorLinkView(
                links.findById(box.proposalId()).map(AuditorLinks.Link::expiresAt).orElse(null),
                null);
    }

    private Response asAdmin(UUID proposalId, Function<Box, AuditorLinkView> action) {
        UUID userId = caller.require().userId();
        return boxes.ifVisible(
                proposalId,
                box ->
                        roles.checkRole(box.spaceId(), userId, SpaceRole.ADMIN, ONLY_ADMINS)
                                .map(ProblemResponses::of)
                                .orElseGet(() -> Ok.privateNoStore(action.apply(box))));
    }
}
