package com.rechain.dao.user.spaces.members.invitation.admin;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.user.shared.web.EnumParameters;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.roster.AdminOnlyLists;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import com.rechain.dao.user.spaces.members.invitation.InvitationView;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.AlreadyInvited;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.AlreadyMember;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.Closed;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.HasOtherInvitation;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.Invited;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.NoAddress;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.NotAllowed;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.Revoked;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.SentAgain;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.TooManyMails;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.UnknownInvitation;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.UnknownSpace;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.UnknownUser;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.UserBanned;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Invites people to a space over HTTP, and lists, revokes and resends invitations. */
@Path("/api/v1/spaces/{idOrSlug}/invitations")
@Tag(name = "invitations")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: my role does not allow this")
public class InvitationResource {
    private final InvitationService invitations;
    private final InvitationReads reads;
    private final AdminOnlyLists lists;
    private final IdempotencyKeys keys;
    private final CurrentCaller caller;

    InvitationResource(
            InvitationService invitations,
            InvitationReads reads,
            AdminOnlyLists lists,
            IdempotencyKeys keys,
            CurrentCaller caller) {
        this.invitations = invitations;
        this.reads = reads;
        this.lists = lists;
        this.keys = keys;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "listInvitations",
            summary = "The invitations of a space, newest first",
            description = "For owners and admins. Also tells how many there are in each state.")
    @APIResponseSchema(value = InvitationPage.class, responseDescription = "One page")
    @Problems("forbidden: only owners and admins may")
    @Problems("not-found: no space that I may see")
    public Response list(
            @PathParam("idOrSlug") String idOrSlug,
            @Parameter(
                            description = "Only invitations in this state",
                            schema = @Schema(implementation = InvitationState.class))
                    @QueryParam("state")
                    @Nullable String state,
            @Parameter(description = "With true, only invitations that have a mailProblem")
                    @QueryParam("undelivered")
                    @Nullable Boolean undelivered,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageLimit.of(limit);
        InvitationState wanted = EnumParameters.of("state", state, InvitationState.values());
        boolean onlyUndelivered = Boolean.TRUE.equals(undelivered);
        return lists.respondIfAdmin(
                idOrSlug, space -> reads.list(space, wanted, onlyUndelivered, size, cursor));
    }

    @POST
    @Operation(
            operationId = "createInvitation",
            summary = "Invite a person, or make an open link",
            description =
                    "For owners and admins. Admins can only offer the roles MODERATOR, AUTHOR and MEMBER. The person"
                            + " becomes a member by accepting, in the app or by the link in the mail about it. Accounts"
                            + " without a confirmed address get no mail. A person has one invitation: a later"
                            + " one replaces it. It ends when its sender can no longer give its role, and when the"
                            + " person joins in another way or is banned.")
    @APIResponse(
            responseCode = "201",
            description = "Invited",
            content = @Content(schema = @Schema(implementation = InvitationView.class)))
    @APIResponse(
            responseCode = "200",
            description = "The same invitation is pending already; nothing was sent",
            content = @Content(schema = @Schema(implementation = InvitationView.class)))
    @Problems("not-found: no such space that I may see, or no such user")
    @Problems({"already-member", "user-banned", "space-closed", "space-limit-reached"})
    @Problems("idempotency-key-reused")
    @Problems("too-many-requests: too many mails today")
    @Problems("not-in-token-space")
    public Response invite(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @NotNull @Valid InviteRequest request) {
        UUID editor = caller.require().userId();
        IdempotentRequest idempotentRequest =
                IdempotentRequest.of(
                        editor, editor, key, "POST /spaces/" + idOrSlug + "/invitations", request);
        return keys.once(
                idempotentRequest,
                () -> respond(invitations.invite(SpaceKey.parse(idOrSlug), editor, request)));
    }

    @DELETE
    @Path("/{invitationId}")
    @Operation(
            operationId = "revokeInvitation",
            summary = "Revoke an invitation",
            description = "For owners and admins. Revoking it again changes nothing.")
    @APIResponse(responseCode = "204", description = "Revoked")
    @Problems("not-found: no such space that I may see, or no such invitation")
    @Problems("invitation-closed: it was answered")
    public Response revoke(
            @PathParam("idOrSlug") String idOrSlug, @PathParam("invitationId") UUID invitationId) {
        return respond(
                invitations.revoke(
                        SpaceKey.parse(idOrSlug), caller.require().userId(), invitationId));
    }

    @POST
    @Path("/{invitationId}/resend")
    @Operation(
            operationId = "resendInvitation",
            summary = "Send an invitation again",
            description =
                    "For owners and admins. It can be accepted as long as after it was first sent, also if it has"
                            + " expired meanwhile. Links in earlier mails stop working.")
    @APIResponseSchema(value = InvitationView.class, responseDescription = "Sent again")
    @Problems("not-found: no such space that I may see, or no such invitation")
    @Problems("invitation-closed: it was answered or revoked, or has ended")
    @Problems({"space-closed", "space-limit-reached"})
    @Problems("too-many-requests: it was sent a few minutes ago")
    public Response resend(
            @PathParam("idOrSlug") String idOrSlug, @PathParam("invitationId") UUID invitationId) {
        return respond(
                invitations.resend(
                        SpaceKey.parse(idOrSlug), caller.require().userId(), invitationId));
    }

    static Response respond(InviteOutcome outcome) {
        return switch (outcome) {
            case Invited(InvitationView invitation) ->
                    Response.status(Response.Status.CREATED).entity(invitation).build();
            case AlreadyInvited(InvitationView invitation) -> Response.ok(invitation).build();
            case SentAgain(InvitationView invitation) -> Response.ok(invitation).build();
            case Revoked() -> Response.noContent().build();
            case AlreadyMember() ->
                    ProblemResponses.of(
                            UserProblem.ALREADY_MEMBER.with("There is nothing to invite them to."));
            case HasOtherInvitation() ->
                    ProblemResponses.of(
                            UserProblem.ALREADY_INVITED.with(
                                    "Revoke the invitation to that address first, then correct this one."));
            case NoAddress() ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT.with(
                                    "This invitation has no address to correct."));
            case UserBanned() ->
                    ProblemResponses.of(
                            UserProblem.USER_BANNED.with("Lift the ban first, then invite them."));
            case Closed() ->
                    ProblemResponses.of(
                            UserProblem.INVITATION_CLOSED.with(
                                    "It was answered or revoked, or has ended. You can send a new one."));
            case TooManyMails(Duration wait) ->
                    ProblemResponses.of(
                            PlatformProblem.TOO_MANY_REQUESTS
                                    .with(
                                            "Mails have gone out just now. Wait a little before you send more.")
                                    .retryAfter(wait));
            case NotAllowed() ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Your role in the space does not allow this. Ask an owner to do it."));
            case UnknownUser() -> ProblemResponses.of(NotFound.user());
            case UnknownInvitation() ->
                    ProblemResponses.of(
                            PlatformProblem.NOT_FOUND.with("There is no such invitation."));
            case UnknownSpace() -> ProblemResponses.of(NotFound.space());
        };
    }
}
