package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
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

/** Shows people their invitations over HTTP, and lets them accept and decline. */
@Path("/api/v1/users/me/invitations")
@Tag(name = "invitations")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class OwnInvitationResource {
    private final InvitationAnswers answers;
    private final OwnInvitationReads reads;
    private final CurrentCaller caller;

    OwnInvitationResource(
            InvitationAnswers answers, OwnInvitationReads reads, CurrentCaller caller) {
        this.answers = answers;
        this.reads = reads;
        this.caller = caller;
    }

    /** The form of a page of invitations, for the OpenAPI document. */
    @Schema(name = "PageOwnInvitationView")
    record OwnInvitationPage(List<OwnInvitationView> items, @Nullable String nextCursor) {}

    @GET
    @Operation(
            operationId = "listMyInvitations",
            summary = "The invitations that I can accept, newest first",
            description = "Those for my e-mail address are there once I have confirmed it.")
    @APIResponseSchema(value = OwnInvitationPage.class, responseDescription = "One page")
    public Response list(
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageLimit.of(limit);
        return Ok.forTheCaller(reads.list(caller.require().userId(), size, cursor));
    }

    @POST
    @Path("/{invitationId}/accept")
    @Operation(
            operationId = "acceptInvitation",
            summary = "Accept an invitation",
            description =
                    "I become a member with the role and weight of the invitation. Accepting again changes nothing.")
    @APIResponse(
            responseCode = "201",
            description = "Joined",
            content = @Content(schema = @Schema(implementation = MemberView.class)))
    @APIResponse(
            responseCode = "200",
            description = "I was a member already; my role and weight stay",
            content = @Content(schema = @Schema(implementation = MemberView.class)))
    @Problems("not-found: no invitation of mine")
    @Problems({"invitation-closed", "user-banned", "space-closed", "space-limit-reached"})
    @Problems({"already-member", "takeover-waits"})
    public Response accept(@PathParam("invitationId") UUID invitationId) {
        return AnswerResponses.of(answers.accept(invitationId, caller.require().userId()));
    }

    @POST
    @Path("/{invitationId}/decline")
    @Operation(
            operationId = "declineInvitation",
            summary = "Decline an invitation",
            description =
                    "After that, owners can invite me again but not simply add me. Declining again changes nothing.")
    @APIResponse(responseCode = "204", description = "Declined")
    @Problems("not-found: no invitation of mine")
    @Problems("invitation-closed")
    public Response decline(@PathParam("invitationId") UUID invitationId) {
        return AnswerResponses.of(answers.decline(invitationId, caller.require().userId()));
    }
}
