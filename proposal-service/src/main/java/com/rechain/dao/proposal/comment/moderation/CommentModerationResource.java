package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.proposal.comment.CommentResponses;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for reporting comments, and for what moderators do with them. */
@Path("/api/v1/proposals/{id}/comments")
@Tag(name = "comments")
@Authenticated
@RunOnVirtualThread
@Consumes(MediaType.APPLICATION_JSON)
@Problems({"not-found", "membership-unknown"})
@Problems("forbidden: not a moderator of the space")
public class CommentModerationResource {
    private final CommentReports reports;
    private final ModerationService moderation;
    private final ModeratorCheck moderators;
    private final ProposalAccess access;
    private final SpacePermissions permissions;
    private final CurrentCaller caller;

    CommentModerationResource(
            CommentReports reports,
            ModerationService moderation,
            ModeratorCheck moderators,
            ProposalAccess access,
            SpacePermissions permissions,
            CurrentCaller caller) {
        this.reports = reports;
        this.moderation = moderation;
        this.moderators = moderators;
        this.access = access;
        this.permissions = permissions;
        this.caller = caller;
    }

    @POST
    @Path("/{commentId}/report")
    @Operation(
            operationId = "reportComment",
            summary = "Reports a comment to the moderators of the space",
            description = "For members, once for each comment. Moderators see who reported it.")
    @APIResponse(responseCode = "204", description = "The moderators can see the report")
    @Problems("forbidden: not a member of the space")
    public Response report(
            @PathParam("id") UUID id,
            @PathParam("commentId") UUID commentId,
            @Nullable ReasonRequest request) {
        UUID userId = caller.require().userId();
        return access.whenVisible(
                id,
                userId,
                row ->
                        permissions
                                .admit(row.spaceId(), userId, SpaceRole.MEMBER)
                                .whenAdmitted(
                                        _ -> act(row, commentId, userId, request, reports::add)));
    }

    @POST
    @Path("/{commentId}/hide")
    @Operation(
            operationId = "hideComment",
            summary = "Hides a comment, with a public reason",
            description =
                    "For moderators. The comment stays in the list without its text, which its author and moderators can still read.")
    @APIResponse(responseCode = "204", description = "The comment is hidden")
    public Response hide(
            @PathParam("id") UUID id,
            @PathParam("commentId") UUID commentId,
            @Nullable ReasonRequest request) {
        return moderate(id, commentId, request, moderation::hide);
    }

    @POST
    @Path("/{commentId}/show")
    @Operation(
            operationId = "showComment",
            summary = "Shows a hidden comment again",
            description = "For moderators.")
    @APIResponse(responseCode = "204", description = "The comment is shown")
    public Response show(
            @PathParam("id") UUID id,
            @PathParam("commentId") UUID commentId,
            @Nullable ReasonRequest request) {
        return moderate(id, commentId, request, moderation::show);
    }

    @POST
    @Path("/{commentId}/dismiss-reports")
    @Operation(
            operationId = "dismissReports",
            summary = "Settles the reports of a comment and leaves it as it is",
            description = "For moderators.")
    @APIResponse(responseCode = "204", description = "The comment has no open reports")
    public Response dismissReports(
            @PathParam("id") UUID id,
            @PathParam("commentId") UUID commentId,
            @Nullable ReasonRequest request) {
        return moderate(id, commentId, request, moderation::dismissReports);
    }

    /** Does something to a comment; returns false if there is no such comment. */
    private interface Action {
        boolean apply(UUID spaceId, UUID proposalId, UUID commentId, UUID userId, String reason);
    }

    private Response moderate(
            UUID id, UUID commentId, @Nullable ReasonRequest request, Action action) {
        UUID userId = caller.require().userId();
        return access.whenVisible(
                id,
                userId,
                row ->
                        moderators.whenModerator(
                                row.spaceId(),
                                userId,
                                _ -> act(row, commentId, userId, request, action)));
    }

    private static Response act(
            ProposalRow proposal,
            UUID commentId,
            UUID userId,
            @Nullable ReasonRequest request,
            Action action) {
        ReasonRequest given = request == null ? new ReasonRequest(null) : request;
        Optional<FieldError> error = given.error();
        if (error.isPresent()) {
            return ProblemResponses.of(PlatformProblem.malformed(error.get()));
        }
        String reason = Objects.requireNonNull(given.reason());
        boolean found = action.apply(proposal.spaceId(), proposal.id(), commentId, userId, reason);
        return found ? Response.noContent().build() : CommentResponses.noSuchComment(commentId);
    }
}
