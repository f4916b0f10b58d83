package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.user.shared.text.NameSearch;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.members.invitation.InvitationView;
import com.rechain.dao.user.spaces.members.membership.JoinOutcome.AlreadyMember;
import com.rechain.dao.user.spaces.members.membership.JoinOutcome.Joined;
import com.rechain.dao.user.spaces.members.membership.LeaveOutcome.Left;
import com.rechain.dao.user.spaces.members.membership.PutMemberOutcome.Added;
import com.rechain.dao.user.spaces.members.membership.PutMemberOutcome.Changed;
import com.rechain.dao.user.spaces.members.membership.PutMemberOutcome.Invited;
import com.rechain.dao.user.spaces.members.membership.PutMemberOutcome.NotAllowed;
import com.rechain.dao.user.spaces.members.membership.PutMemberOutcome.UnknownAccount;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * Lists the members of a space over HTTP, and lets people join, leave and change roles and weights.
 */
@Path("/api/v1/spaces")
@Tag(name = "spaces")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class MembershipResource {
    private final MembershipService memberships;
    private final MemberReads reads;
    private final SpaceReads spaces;
    private final IdempotencyKeys keys;
    private final CurrentCaller caller;

    MembershipResource(
            MembershipService memberships,
            MemberReads reads,
            SpaceReads spaces,
            IdempotencyKeys keys,
            CurrentCaller caller) {
        this.memberships = memberships;
        this.reads = reads;
        this.spaces = spaces;
        this.keys = keys;
        this.caller = caller;
    }

    @POST
    @Path("/{idOrSlug}/join")
    @Authenticated
    @Operation(
            operationId = "joinSpace",
            summary = "Join a space",
            description =
                    "I become a member with weight 1, or with the role and weight of my invitation. Who had weight 0"
                            + " before gets 0 again, and so does everyone in a space with joinWithoutWeight."
                            + " Joining again changes nothing.")
    @APIResponse(
            responseCode = "201",
            description = "Joined",
            content = @Content(schema = @Schema(implementation = MemberView.class)))
    @APIResponse(
            responseCode = "200",
            description = "I was a member already",
            content = @Content(schema = @Schema(implementation = MemberView.class)))
    @Problems("not-found: no space that I may see. The owners of a private space add its members")
    @Problems({"joining-by-request", "joining-by-invitation: the space does not let everyone join"})
    @Problems({"user-banned", "space-closed", "space-limit-reached", "idempotency-key-reused"})
    @Problems("takeover-waits")
    public Response join(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key) {
        UUID me = caller.require().userId();
        IdempotentRequest idempotentRequest =
                IdempotentRequest.of(me, me, key, "POST /spaces/" + idOrSlug + "/join", null);
        return keys.once(
                idempotentRequest, () -> joined(memberships.join(SpaceKey.parse(idOrSlug), me)));
    }

    @POST
    @Path("/{idOrSlug}/leave")
    @Authenticated
    @Operation(
            operationId = "leaveSpace",
            summary = "Leave a space",
            description = "My weight is 0 from now on. Leaving again changes nothing.")
    @APIResponse(responseCode = "204", description = "Left")
    @Problems("not-found: no space that I may see")
    @Problems("last-owner: name another owner first")
    public Response leave(@PathParam("idOrSlug") String idOrSlug) {
        return switch (memberships.leave(SpaceKey.parse(idOrSlug), caller.require().userId())) {
            case Left() -> Response.noContent().build();
            case LeaveOutcome.LastOwner() -> lastOwner();
            case LeaveOutcome.UnknownSpace() -> unknownSpace();
        };
    }

    @GET
    @Path("/{idOrSlug}/members")
    @Operation(
            operationId = "listMembers",
            summary = "The members of a space, by id",
            description = "With q, only those whose name or handle contains it.")
    @APIResponseSchema(value = MemberPage.class, responseDescription = "One page")
    @Problems("not-found: no space that I may see")
    public Response members(
            @PathParam("idOrSlug") String idOrSlug,
            @Parameter(
                            description =
                                    "A part of the name or handle. Case and accents do not matter.")
                    @QueryParam("q")
                    @Nullable String q,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageLimit.of(limit);
        NameSearch search = NameSearch.of(q);
        UUID spaceId = spaces.require(idOrSlug, caller.userId()).id();
        return Response.ok(reads.list(spaceId, search, size, cursor)).build();
    }

    @PUT
    @Path("/{idOrSlug}/members/{userId}")
    @Authenticated
    @Operation(
            operationId = "setMember",
            summary = "Set the role and weight of a member",
            description =
                    "For owners and admins. Admins can only give and change the roles MODERATOR, AUTHOR and MEMBER,"
                            + " and not their own. A user who never was a member becomes one. One who has left, was"
                            + " removed or has declined an invitation gets an invitation instead. The weight counts"
                            + " from now on.")
    @APIResponse(
            responseCode = "200",
            description = "Changed",
            content = @Content(schema = @Schema(implementation = MemberView.class)))
    @APIResponse(
            responseCode = "201",
            description = "Added",
            content = @Content(schema = @Schema(implementation = MemberView.class)))
    @APIResponse(
            responseCode = "202",
            description = "Invited: the user becomes a member by accepting",
            content = @Content(schema = @Schema(implementation = InvitationView.class)))
    @Problems("member-without-address")
    @Problems("forbidden: my role does not allow this")
    @Problems("not-found: no such space that I may see, or no such user")
    @Problems("last-owner: name another owner first")
    @Problems("user-banned: lift the ban first")
    @Problems("already-member: the space keeps a membership for their address")
    @Problems({"space-closed", "space-limit-reached"})
    @Problems("not-in-token-space")
    public Response put(
            @PathParam("idOrSlug") String idOrSlug,
            @PathParam("userId") UUID userId,
            @NotNull @Valid PutMemberRequest request) {
        UUID editor = caller.require().userId();
        return switch (memberships.put(
                SpaceKey.parse(idOrSlug), editor, userId, request.change())) {
            case Added(MemberView member) ->
                    Response.status(Response.Status.CREATED).entity(member).build();
            case Changed(MemberView member) -> Response.ok(member).build();
            case Invited(InvitationView invitation) ->
                    Response.status(Response.Status.ACCEPTED).entity(invitation).build();
            case PutMemberOutcome.Banned() ->
                    ProblemResponses.of(
                            UserProblem.USER_BANNED.with("Lift the ban first, then invite them."));
            case NotAllowed() ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Your role in the space does not allow this change. Ask an owner to make it."));
            case PutMemberOutcome.Addressless() ->
                    ProblemResponses.of(
                            UserProblem.MEMBER_WITHOUT_ADDRESS.with(
                                    "This person cannot sign in. Invite them with an address of their own."));
            case PutMemberOutcome.LastOwner() -> lastOwner();
            case UnknownAccount() -> ProblemResponses.of(NotFound.user());
            case PutMemberOutcome.UnknownSpace() -> unknownSpace();
        };
    }

    private static Response joined(JoinOutcome outcome) {
        return switch (outcome) {
            case Joined(MemberView member) ->
                    Response.status(Response.Status.CREATED).entity(member).build();
            case AlreadyMember(MemberView member) -> Response.ok(member).build();
            case JoinOutcome.ByRequest() ->
                    ProblemResponses.of(
                            UserProblem.JOINING_BY_REQUEST.with(
                                    "Ask to join. An owner or admin of the space then decides."));
            case JoinOutcome.ByInvitation() ->
                    ProblemResponses.of(
                            UserProblem.JOINING_BY_INVITATION.with(
                                    "Ask an owner of the space to invite you."));
            case JoinOutcome.Banned() ->
                    ProblemResponses.of(
                            UserProblem.USER_BANNED.with("You are banned from this space."));
            case JoinOutcome.UnknownSpace() -> unknownSpace();
        };
    }

    private static Response lastOwner() {
        return ProblemResponses.of(
                UserProblem.LAST_OWNER.with(
                        "You are the only owner. Make another member an owner first."));
    }

    private static Response unknownSpace() {
        return ProblemResponses.of(NotFound.space());
    }
}
