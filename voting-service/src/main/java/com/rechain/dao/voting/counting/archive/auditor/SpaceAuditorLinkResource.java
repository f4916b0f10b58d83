package com.rechain.dao.voting.counting.archive.auditor;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.box.space.SpaceRoles;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP routes by which admins manage the auditors' links of a space. */
@Path("/api/v1/spaces/{spaceId}/auditor-links")
@Tag(name = "votes")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: you are no owner or admin")
@Problems("not-found: you are no member of the space, or it has no such vote or meeting")
@Problems("unavailable: the membership cannot be checked now")
public class SpaceAuditorLinkResource {
    private static final String NOT_FINISHED = "meeting-state: the minutes are not finished";
    private static final String BAD_SCOPE =
            "malformed-request: not exactly one scope; a period of over ten years or 5,000 votes";

    private final SpaceAuditorLinks links;
    private final SpaceRoles roles;
    private final CurrentCaller caller;

    SpaceAuditorLinkResource(SpaceAuditorLinks links, SpaceRoles roles, CurrentCaller caller) {
        this.links = links;
        this.roles = roles;
        this.caller = caller;
    }

    /** The links of a space. */
    @Schema(name = "AuditorLinks")
    record LinkList(List<SpaceAuditorLinks.Listed> items) {}

    @GET
    @Operation(
            operationId = "listAuditorLinks",
            summary = "The auditors' links of a space that have not ended")
    @APIResponseSchema(value = LinkList.class, responseDescription = "The links, newest first")
    public Response list(@PathParam("spaceId") UUID spaceId) {
        requireAdmin(spaceId);
        return Ok.privateNoStore(new LinkList(links.list(spaceId)));
    }

    @POST
    @Path("/preview")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "previewAuditorLink",
            summary = "What an auditor's link would reveal",
            description = "This changes nothing.")
    @APIResponseSchema(
            value = AuditView.class,
            responseCode = "200",
            responseDescription = "The contents, as the auditor would get them")
    @Problems({BAD_SCOPE, NOT_FINISHED})
    public Response preview(
            @PathParam("spaceId") UUID spaceId, @NotNull AuditScopeRequest request) {
        requireAdmin(spaceId);
        return Ok.privateNoStore(links.preview(spaceId, request));
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "makeSpaceAuditorLink",
            summary = "Makes a link that reads a vote, a meeting or a period without an account",
            description =
                    "It lasts 90 days, and ends the link that the vote or the meeting had before.")
    @APIResponseSchema(
            value = AuditorLinkView.class,
            responseCode = "200",
            responseDescription = "The link")
    @Problems({BAD_SCOPE, NOT_FINISHED, "state-conflict: the space has 100 links for periods"})
    public Response make(@PathParam("spaceId") UUID spaceId, @NotNull AuditScopeRequest request) {
        requireAdmin(spaceId);
        return Ok.privateNoStore(links.make(spaceId, request));
    }

    @DELETE
    @Path("/{linkId}")
    @Operation(operationId = "endSpaceAuditorLink", summary = "Ends an auditor's link")
    @APIResponse(responseCode = "204", description = "The space has no such link now")
    public Response end(@PathParam("spaceId") UUID spaceId, @PathParam("linkId") UUID linkId) {
        requireAdmin(spaceId);
        links.end(spaceId, linkId);
        return Response.noContent().build();
    }

    private void requireAdmin(UUID spaceId) {
        roles.requireRole(
                spaceId,
                caller.require().userId(),
                SpaceRole.ADMIN,
                AuditorLinkResource.ONLY_ADMINS);
    }
}
