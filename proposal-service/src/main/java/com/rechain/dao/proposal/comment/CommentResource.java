package com.rechain.dao.proposal.comment;

import com.rechain.dao.platform.cache.response.ConditionalResponses;
import com.rechain.dao.platform.cache.response.PageParts;
import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.proposal.proposal.access.AccessResponses;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.api.PageParameters;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.search.ProposalCacheTags;
import com.rechain.dao.proposal.search.ProposalReads;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP routes for comments. Everyone who sees a proposal can read its comments. Only members of
 * the space can write them.
 */
@Path("/api/v1/proposals/{id}/comments")
@Tag(name = "comments")
@Problems({"not-found", "membership-unknown"})
public class CommentResource {
    private final CommentService comments;
    private final CommentReads reads;
    private final ProposalReads proposals;
    private final ConditionalResponses responses;
    private final ProposalAccess access;
    private final SpacePermissions permissions;
    private final IdempotencyKeys idempotency;
    private final CurrentCaller caller;
    private final MemoryFirst memory;
    private final PageParts parts;

    CommentResource(
            CommentService comments,
            CommentReads reads,
            ProposalReads proposals,
            ConditionalResponses responses,
            ProposalAccess access,
            SpacePermissions permissions,
            IdempotencyKeys idempotency,
            CurrentCaller caller,
            MemoryFirst memory,
            PageParts parts) {
        this.parts = parts;
        this.memory = memory;
        this.comments = comments;
        this.reads = reads;
        this.proposals = proposals;
        this.responses = responses;
        this.access = access;
        this.permissions = permissions;
        this.idempotency = idempotency;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "listComments",
            summary = "Lists the comments, oldest first. Those that were taken down have no text")
    @APIResponseSchema(value = CommentPage.class, responseDescription = "One page")
    @APIResponse(responseCode = "304", description = "The page with that ETag is still current")
    public CompletionStage<Response> list(
            @PathParam("id") UUID id,
            @QueryParam("limit")
                    @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.INTEGER,
                                            minimum = "1",
                                            maximum = "100",
                                            defaultValue = "20"))
                    @Nullable String limit,
            @QueryParam("cursor") @Nullable String cursor,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        int size = PageParameters.limit(limit);
        return memory.answer(() -> page(id, size, cursor, ifNoneMatch));
    }

    private Response page(
            UUID id, int size, @Nullable String cursor, @Nullable String ifNoneMatch) {
        UUID viewer = caller.userId().orElse(null);
        boolean isCached = cursor == null && CommentReads.isCached(size);
        Optional<UUID> space = isCached ? proposals.spaceIfPublished(id) : Optional.empty();
        if (space.isEmpty()) {
            return AccessResponses.whenVisible(
                    proposals.findVisible(id, viewer),
                    id,
                    _ -> Ok.forTheCaller(reads.page(id, size, cursor)));
        }
        return AccessResponses.whenVisible(
                access.ofSpace(space.get(), viewer),
                id,
                isOpen -> {
                    PreparedResponse page = reads.firstPage(id, size);
                    List<String> tags = tags(id, space.get());
                    parts.forMembers(space.get(), page.validUntil(), tags);
                    return (isOpen
                                    ? responses.shared(page, ifNoneMatch, tags)
                                    : responses.personal(page, ifNoneMatch))
                            .build();
                });
    }

    @POST
    @RunOnVirtualThread
    @Authenticated
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(operationId = "addComment", summary = "Comments on a published proposal")
    @APIResponseSchema(
            value = CommentView.class,
            responseCode = "201",
            responseDescription = "The comment")
    @Problems("forbidden: not a member of the space")
    @Problems("muted, with mutedUntil")
    @Problems("state-conflict: the proposal is a draft")
    @Problems({"discussion-closed", "space-closed", "idempotency-key-reused"})
    public Response add(
            @PathParam("id") UUID id,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @Nullable CommentRequest request) {
        UUID userId = caller.require().userId();
        CommentRequest given = request == null ? new CommentRequest(null, null) : request;
        // A published proposal stays published, so check the primary only if none is found.
        Optional<UUID> space = proposals.spaceIfPublished(id);
        if (space.isPresent()) {
            return AccessResponses.whenVisible(
                    access.ofSpace(space.get(), userId),
                    id,
                    _ -> addTo(space.get(), id, userId, key, given));
        }
        return access.whenVisible(
                id,
                userId,
                row ->
                        row.isDraft()
                                ? ProblemResponses.of(
                                        PlatformProblem.STATE_CONFLICT
                                                .with(
                                                        "Drafts cannot have comments. Publish the proposal first.")
                                                .and("state", ProposalState.DRAFT))
                                : addTo(row.spaceId(), id, userId, key, given));
    }

    private Response addTo(
            UUID spaceId, UUID id, UUID userId, @Nullable String key, CommentRequest given) {
        return permissions
                .admitToOpen(spaceId, userId, SpaceRole.MEMBER)
                .whenAdmitted(_ ->
                        idempotency.once(
                                IdempotentRequest.of(id, userId, key, "POST comments", given),
                                () ->
                                        CommentResponses.of(
                                                comments.add(spaceId, id, userId, given))));
    }

    @DELETE
    @RunOnVirtualThread
    @Authenticated
    @Path("/{commentId}")
    @Operation(
            operationId = "takeDownComment",
            summary = "Takes a comment down",
            description =
                    "For the author of the comment and for moderators. The comment stays in the list without its text. Moderators can still"
                            + " read a text that was hidden, reported, or taken down by a moderator.")
    @APIResponse(responseCode = "204", description = "The text of the comment was removed")
    @Problems("forbidden")
    public Response takeDown(@PathParam("id") UUID id, @PathParam("commentId") UUID commentId) {
        UUID userId = caller.require().userId();
        return access.whenVisible(
                id,
                userId,
                row -> {
                    // Authors may take down their own comments even after leaving the space, so
                    // only moderators need to be members.
                    boolean moderator = permissions.moderates(row.spaceId(), userId);
                    return CommentResponses.of(
                            comments.takeDown(row.spaceId(), id, commentId, userId, moderator));
                });
    }

    private static List<String> tags(UUID id, UUID spaceId) {
        return Stream.concat(
                        Stream.of(CommentReads.tag(id)),
                        ProposalCacheTags.forCdn(id, spaceId).stream())
                .toList();
    }
}
