package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.comment.discussion.MutedMemberView;
import com.rechain.dao.proposal.comment.discussion.MutedMembers;
import com.rechain.dao.proposal.proposal.api.PageParameters;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for muting members of a space, for its moderators. */
@Path("/api/v1/proposals/muted-members")
@Tag(name = "comments")
@Authenticated
@RunOnVirtualThread
@Problems("membership-unknown")
public class MutedMemberResource {
    private final MutedMembers members;
    private final ModeratorCheck moderators;
    private final UserServiceClient users;
    private final CurrentCaller caller;
    private final Clock clock;

    MutedMemberResource(
            MutedMembers members,
            ModeratorCheck moderators,
            UserServiceClient users,
            CurrentCaller caller,
            Clock clock) {
        this.members = members;
        this.moderators = moderators;
        this.users = users;
        this.caller = caller;
        this.clock = clock;
    }

    /** A page of muted members, for the OpenAPI document only. */
    @Schema(name = "MutedMemberPage")
    record MutedMemberPage(List<MutedMemberView> items, @Nullable String nextCursor) {}

    @GET
    @Operation(
            operationId = "mutedMembers",
            summary = "Lists the members of a space who may not comment now",
            description = "For moderators.")
    @APIResponseSchema(value = MutedMemberPage.class, responseDescription = "One page")
    @Problems("forbidden: not a moderator of the space")
    @Problems("not-found: no such space")
    public Response list(
            @QueryParam("spaceId") @Nullable UUID spaceId,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageParameters.limit(limit);
        return moderators.whenModerator(
                spaceId,
                caller.require().userId(),
                _ -> Response.ok(members.page(space(spaceId), size, cursor)).build());
    }

    @PUT
    @Path("/{userId}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "muteMember",
            summary = "Mutes a member for a time, with a public reason",
            description =
                    "For moderators, and only for members with a lower role. A muted member can still read, report and vote.")
    @APIResponseSchema(value = MutedMemberView.class, responseDescription = "The muted member")
    @Problems("forbidden: not a moderator of the space, or the member has no lower role")
    @Problems("not-found: no such space or member")
    public Response mute(
            @PathParam("userId") UUID userId,
            @QueryParam("spaceId") @Nullable UUID spaceId,
            @Nullable MuteRequest request) {
        MuteRequest given = request == null ? new MuteRequest(null, null) : request;
        UUID moderatorId = caller.require().userId();
        return moderators.whenModerator(
                spaceId,
                moderatorId,
                role -> {
                    Optional<FieldError> error = given.error(clock.instant());
                    return error.isPresent()
                            ? ProblemResponses.of(PlatformProblem.malformed(error.get()))
                            : mute(space(spaceId), userId, moderatorId, role, given);
                });
    }

    @DELETE
    @Path("/{userId}")
    @Operation(
            operationId = "unmuteMember",
            summary = "Lets a muted member comment again",
            description = "For moderators.")
    @APIResponse(responseCode = "204", description = "The member may comment")
    @Problems("forbidden: not a moderator of the space")
    @Problems("not-found: no such space")
    public Response unmute(
            @PathParam("userId") UUID userId, @QueryParam("spaceId") @Nullable UUID spaceId) {
        UUID moderatorId = caller.require().userId();
        return moderators.whenModerator(
                spaceId,
                moderatorId,
                _ -> {
                    members.unmute(space(spaceId), userId, moderatorId);
                    return Response.noContent().build();
                });
    }

    private Response mute(
            UUID spaceId, UUID userId, UUID moderatorId, SpaceRole role, MuteRequest request) {
        return switch (users.exactMembership(spaceId, userId)) {
            case Membership.Member(SpaceRole other) when other.isAtLeast(role) ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "You can mute only members with a lower role than yours."));
            case Membership.Member _ ->
                    Response.ok(
                                    members.mute(
                                            spaceId,
                                            userId,
                                            moderatorId,
                                            Objects.requireNonNull(request.until()),
                                            Objects.requireNonNull(request.reason())))
                            .build();
            case Membership.NotMember _ ->
                    ProblemResponses.of(
                            PlatformProblem.NOT_FOUND.with(
                                    "The space has no member " + userId + "."));
            case Membership.Unknown _ -> ProblemResponses.of(ProposalProblem.membershipUnknown());
        };
    }

    /** Unwraps the space id, which {@link ModeratorCheck} has already checked for null. */
    private static UUID space(@Nullable UUID spaceId) {
        return Objects.requireNonNull(spaceId);
    }
}
