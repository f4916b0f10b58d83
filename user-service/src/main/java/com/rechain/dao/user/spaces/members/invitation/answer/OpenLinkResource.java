package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Shows what a shareable ("open") invitation link offers, and lets people join by it. */
@Path("/api/v1/invitation-links/{token}")
@Tag(name = "invitations")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class OpenLinkResource {
    private final InvitationAnswers answers;
    private final OwnInvitationReads reads;
    private final CurrentCaller caller;

    OpenLinkResource(InvitationAnswers answers, OwnInvitationReads reads, CurrentCaller caller) {
        this.answers = answers;
        this.reads = reads;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "getInvitationLink",
            summary = "What an open link is for",
            description = "Everyone who has the link may read this. It changes nothing.")
    @APIResponseSchema(OwnInvitationView.class)
    @Problems("not-found: no link that can still be used")
    public Response show(@PathParam("token") String token) {
        return reads.byLink(token)
                .map(Ok::privateNoStore)
                .orElseGet(() ->
                        ProblemResponses.of(
                                PlatformProblem.NOT_FOUND.with(
                                        "There is no such link, or it has expired.")));
    }

    @POST
    @Authenticated
    @Operation(
            operationId = "joinByInvitationLink",
            summary = "Join a space by an open link",
            description =
                    "Also takes the token of a link from a mail, and joins with the account that I am signed in to."
                            + " People who were removed from the space need an invitation of their own.")
    @APIResponse(
            responseCode = "201",
            description = "Joined",
            content = @Content(schema = @Schema(implementation = MemberView.class)))
    @APIResponse(
            responseCode = "200",
            description = "I was a member already",
            content = @Content(schema = @Schema(implementation = MemberView.class)))
    @Problems({"not-found", "invitation-closed", "joining-by-invitation", "user-banned"})
    @Problems({"already-member", "takeover-waits"})
    @Problems({"space-closed", "space-limit-reached"})
    public Response join(@PathParam("token") String token) {
        return AnswerResponses.of(answers.join(token, caller.require().userId()));
    }
}
