package com.rechain.dao.proposal.comment.editing;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.proposal.comment.CommentResponses;
import com.rechain.dao.proposal.comment.CommentView;
import com.rechain.dao.proposal.comment.StoredComment;
import com.rechain.dao.proposal.comment.editing.CommentEditService.History;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for editing a comment, and for reading the texts that it had. */
@Path("/api/v1/proposals/{id}/comments")
@Tag(name = "comments")
@RunOnVirtualThread
@Problems({"not-found", "membership-unknown"})
public class CommentEditResource {
    private final CommentEditService comments;
    private final ProposalAccess access;
    private final SpacePermissions permissions;
    private final CurrentCaller caller;

    CommentEditResource(
            CommentEditService comments,
            ProposalAccess access,
            SpacePermissions permissions,
            CurrentCaller caller) {
        this.comments = comments;
        this.access = access;
        this.permissions = permissions;
        this.caller = caller;
    }

    /** All revisions of a comment, oldest first. */
    @Schema(name = "CommentHistory")
    public record HistoryView(UUID commentId, List<CommentRevisionView> revisions) {}

    @PUT
    @Authenticated
    @Path("/{commentId}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "editComment",
            summary = "Replaces the text of my comment",
            description =
                    "Earlier texts stay readable. If-Match is the revision of the comment in quotes, such as \"1\", or *.")
    @APIResponseSchema(
            value = CommentView.class,
            responseDescription = "The comment with its new text")
    @Problems("forbidden: not its author, or not a member")
    @Problems("muted, with mutedUntil")
    @Problems("state-conflict: it is hidden or taken down")
    @Problems({"discussion-closed", "space-closed"})
    @Problems("precondition-failed: it has changed since it was read")
    @Problems("precondition-required: If-Match is missing")
    public Response edit(
            @PathParam("id") UUID id,
            @PathParam("commentId") UUID commentId,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @Nullable CommentEditRequest request) {
        UUID userId = caller.require().userId();
        IfMatch expected = new IfMatch(ifMatch);
        CommentEditRequest given = request == null ? new CommentEditRequest(null) : request;
        return access.whenVisible(
                id,
                userId,
                row -> {
                    if (expected.isMissing()) {
                        return ProblemResponses.of(
                                PlatformProblem.PRECONDITION_REQUIRED.with(
                                        "`If-Match`: missing. Send the revision of the comment in quotes, so that no other change is overwritten."));
                    }
                    return permissions
                            .admitToOpen(row.spaceId(), userId, SpaceRole.MEMBER)
                            .whenAdmitted(_ ->
                                    CommentResponses.of(
                                            comments.edit(
                                                    row.spaceId(),
                                                    id,
                                                    commentId,
                                                    userId,
                                                    expected,
                                                    given)));
                });
    }

    @GET
    @Path("/{commentId}/revisions")
    @Operation(
            operationId = "commentRevisions",
            summary = "All texts that a comment has had, the first one first",
            description =
                    "For everyone who sees the comment. If it is hidden, for its author and moderators; if it was taken down, for moderators.")
    @APIResponseSchema(value = HistoryView.class, responseDescription = "The texts")
    @Problems("forbidden: only moderators can read it")
    public Response revisions(@PathParam("id") UUID id, @PathParam("commentId") UUID commentId) {
        Optional<UUID> reader = caller.userId();
        return access.whenVisible(
                id,
                reader.orElse(null),
                row ->
                        comments.history(id, commentId)
                                .map(history -> response(row, history, reader))
                                .orElseGet(() -> CommentResponses.noSuchComment(commentId)));
    }

    private Response response(ProposalRow row, History history, Optional<UUID> reader) {
        StoredComment comment = history.comment();
        boolean own =
                comment.deletedAt() == null
                        && reader.filter(comment.authorId()::equals).isPresent();
        if (!comment.isReadable()
                && !own
                && reader.filter(user -> permissions.moderates(row.spaceId(), user)).isEmpty()) {
            return ProblemResponses.of(
                    PlatformProblem.FORBIDDEN.with(
                            "Only moderators can read a comment that is hidden or was taken down."));
        }
        return Ok.forTheCaller(new HistoryView(comment.id(), history.revisions()));
    }
}
