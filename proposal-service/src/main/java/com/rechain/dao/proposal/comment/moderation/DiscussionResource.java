package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.proposal.comment.CommentReads;
import com.rechain.dao.proposal.comment.discussion.DiscussionView;
import com.rechain.dao.proposal.comment.discussion.Discussions;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.lifecycle.kind.VoteKinds;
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
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for closing the discussion of a proposal and opening it again. */
@Path("/api/v1/proposals/{id}/discussion")
@Tag(name = "comments")
@RunOnVirtualThread
@Problems({"not-found", "membership-unknown"})
public class DiscussionResource {
    private final Discussions discussions;
    private final ModeratorCheck moderators;
    private final ProposalAccess access;
    private final Invalidations invalidations;
    private final CurrentCaller caller;
    private final VoteKinds kinds;

    DiscussionResource(
            Discussions discussions,
            ModeratorCheck moderators,
            ProposalAccess access,
            Invalidations invalidations,
            CurrentCaller caller,
            VoteKinds kinds) {
        this.discussions = discussions;
        this.moderators = moderators;
        this.access = access;
        this.invalidations = invalidations;
        this.caller = caller;
        this.kinds = kinds;
    }

    @GET
    @Operation(
            operationId = "discussion",
            summary = "Whether members can comment on the proposal, and if not, why")
    @APIResponseSchema(value = DiscussionView.class, responseDescription = "The discussion")
    public Response discussion(@PathParam("id") UUID id) {
        return access.whenVisible(
                id, caller.userId().orElse(null), _ -> Ok.forTheCaller(discussions.find(id)));
    }

    @POST
    @Authenticated
    @Path("/close")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "closeDiscussion",
            summary = "Closes the discussion, with a public reason",
            description = "For moderators. Comments stay readable, but cannot be added or edited.")
    @APIResponse(responseCode = "204", description = "The discussion is closed")
    @Problems("forbidden: not a moderator of the space")
    public Response close(@PathParam("id") UUID id, @Nullable ReasonRequest request) {
        return moderate(
                id, request, (row, by, reason) -> discussions.close(row.spaceId(), id, by, reason));
    }

    @POST
    @Authenticated
    @Path("/open")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "openDiscussion",
            summary = "Opens a closed discussion again, with a public reason",
            description = "For moderators.")
    @APIResponse(responseCode = "204", description = "The discussion is open")
    @Problems({
        "forbidden: not a moderator of the space",
        "discussion-closed: it is a vote of a rehearsal"
    })
    public Response open(@PathParam("id") UUID id, @Nullable ReasonRequest request) {
        return moderate(id, request, this::reopen);
    }

    private void reopen(ProposalRow row, UUID moderatorId, String reason) {
        Optional<Problem> refusal = kinds.of(row).discussionRefusal(row);
        if (refusal.isPresent()) {
            throw new ProblemException(refusal.get());
        }
        discussions.open(row.spaceId(), row.id(), moderatorId, reason);
    }

    private interface Action {
        void apply(ProposalRow proposal, UUID moderatorId, String reason);
    }

    private Response moderate(UUID id, @Nullable ReasonRequest request, Action action) {
        UUID userId = caller.require().userId();
        ReasonRequest given = request == null ? new ReasonRequest(null) : request;
        return access.whenVisible(
                id,
                userId,
                row ->
                        moderators.whenModerator(
                                row.spaceId(),
                                userId,
                                _ -> {
                                    Optional<FieldError> error = given.error();
                                    if (error.isPresent()) {
                                        return ProblemResponses.of(
                                                PlatformProblem.malformed(error.get()));
                                    }
                                    action.apply(
                                            row, userId, Objects.requireNonNull(given.reason()));
                                    invalidations.now(List.of(CommentReads.tag(id)));
                                    return Response.noContent().build();
                                }));
    }
}
