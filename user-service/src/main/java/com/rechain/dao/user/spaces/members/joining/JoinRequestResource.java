package com.rechain.dao.user.spaces.members.joining;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.roster.AdminOnlyLists;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.Admitted;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.AdmittedBefore;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.AlreadyAsked;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.AlreadyMember;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.Asked;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.Banned;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.ByInvitation;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.Ended;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.NotAllowed;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.NotNeeded;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.UnknownRequest;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.UnknownSpace;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lets people ask over HTTP to join a space, and owners and admins decide. */
@Path("/api/v1/spaces/{idOrSlug}/join-requests")
@Tag(name = "spaces")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("not-found: no space that I may see")
public class JoinRequestResource {
    private final JoinRequestService requests;
    private final JoinRequestReads reads;
    private final AdminOnlyLists lists;
    private final CurrentCaller caller;

    JoinRequestResource(
            JoinRequestService requests,
            JoinRequestReads reads,
            AdminOnlyLists lists,
            CurrentCaller caller) {
        this.requests = requests;
        this.reads = reads;
        this.lists = lists;
        this.caller = caller;
    }

    /** The form of a page of requests, for the OpenAPI document. */
    @Schema(name = "PageJoinRequestView")
    record JoinRequestPage(List<JoinRequestView> items, @Nullable String nextCursor) {}

    @POST
    @Operation(
            operationId = "createJoinRequest",
            summary = "Ask to join a space",
            description =
                    "For spaces whose joining is REQUEST, and for people who were removed from an open one. Its owners"
                            + " and admins decide. Asking again changes nothing.")
    @APIResponse(
            responseCode = "201",
            description = "Asked",
            content = @Content(schema = @Schema(implementation = JoinRequestView.class)))
    @APIResponse(
            responseCode = "200",
            description = "My earlier request waits for a decision",
            content = @Content(schema = @Schema(implementation = JoinRequestView.class)))
    @Problems({"already-member", "user-banned", "joining-by-invitation", "space-closed"})
    @Problems("state-conflict: everyone can join at once")
    public Response ask(
            @PathParam("idOrSlug") String idOrSlug, @NotNull @Valid AskRequest request) {
        return respond(
                requests.ask(SpaceKey.parse(idOrSlug), caller.require().userId(), request.text()));
    }

    @GET
    @Operation(
            operationId = "listJoinRequests",
            summary = "Who waits to join a space, oldest first",
            description = "For owners and admins.")
    @APIResponseSchema(value = JoinRequestPage.class, responseDescription = "One page")
    @Problems("forbidden: only owners and admins may")
    public Response list(
            @PathParam("idOrSlug") String idOrSlug,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageLimit.of(limit);
        return lists.respondIfAdmin(idOrSlug, space -> reads.list(space, size, cursor));
    }

    @DELETE
    @Path("/me")
    @Operation(
            operationId = "withdrawJoinRequest",
            summary = "Withdraw my request to join",
            description = "Withdrawing it again changes nothing.")
    @APIResponse(responseCode = "204", description = "Withdrawn")
    public Response withdraw(@PathParam("idOrSlug") String idOrSlug) {
        return respond(requests.withdraw(SpaceKey.parse(idOrSlug), caller.require().userId()));
    }

    @POST
    @Path("/{userId}/admit")
    @Operation(
            operationId = "admitJoinRequest",
            summary = "Admit a person who has asked to join",
            description =
                    "For owners and admins. Admins can only give the roles MODERATOR, AUTHOR and MEMBER.")
    @APIResponse(
            responseCode = "201",
            description = "Admitted",
            content = @Content(schema = @Schema(implementation = MemberView.class)))
    @APIResponse(
            responseCode = "200",
            description = "The person was admitted before; their role and weight stay",
            content = @Content(schema = @Schema(implementation = MemberView.class)))
    @Problems("forbidden: my role does not allow this")
    @Problems("not-found: no such space that I may see, or no such request")
    @Problems({"space-closed", "space-limit-reached"})
    @Problems("already-member: the space keeps a membership for their address")
    @Problems("not-in-token-space")
    public Response admit(
            @PathParam("idOrSlug") String idOrSlug,
            @PathParam("userId") UUID userId,
            @NotNull @Valid AdmitRequest request) {
        return respond(
                requests.admit(
                        SpaceKey.parse(idOrSlug), caller.require().userId(), userId, request));
    }

    @POST
    @Path("/{userId}/refuse")
    @Operation(
            operationId = "refuseJoinRequest",
            summary = "Refuse a person who has asked to join",
            description =
                    "For owners and admins. The person can ask again. To prevent it, ban them.")
    @APIResponse(responseCode = "204", description = "Refused")
    @Problems("forbidden: only owners and admins may")
    @Problems("not-found: no such space that I may see, or no such request")
    public Response refuse(
            @PathParam("idOrSlug") String idOrSlug, @PathParam("userId") UUID userId) {
        return respond(
                requests.refuse(SpaceKey.parse(idOrSlug), caller.require().userId(), userId));
    }

    private static Response respond(JoinRequestOutcome outcome) {
        return switch (outcome) {
            case Asked(JoinRequestView request) ->
                    Response.status(Response.Status.CREATED).entity(request).build();
            case AlreadyAsked(JoinRequestView request) -> Response.ok(request).build();
            case Admitted(MemberView member) ->
                    Response.status(Response.Status.CREATED).entity(member).build();
            case AdmittedBefore(MemberView member) -> Response.ok(member).build();
            case Ended() -> Response.noContent().build();
            case AlreadyMember() ->
                    ProblemResponses.of(
                            UserProblem.ALREADY_MEMBER.with("You are a member of this space."));
            case NotNeeded() ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT.with(
                                    "Everyone can join this space at once. Join it without asking."));
            case ByInvitation() ->
                    ProblemResponses.of(
                            UserProblem.JOINING_BY_INVITATION.with(
                                    "Ask an owner of the space to invite you."));
            case Banned() ->
                    ProblemResponses.of(
                            UserProblem.USER_BANNED.with("You are banned from this space."));
            case NotAllowed() ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Your role in the space does not allow this. Ask an owner to do it."));
            case UnknownRequest() ->
                    ProblemResponses.of(
                            PlatformProblem.NOT_FOUND.with(
                                    "This person does not wait for a decision."));
            case UnknownSpace() -> ProblemResponses.of(NotFound.space());
        };
    }
}
