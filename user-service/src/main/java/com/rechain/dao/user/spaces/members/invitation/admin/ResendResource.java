package com.rechain.dao.user.spaces.members.invitation.admin;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.members.invitation.admin.ResendOutcome.NotAllowed;
import com.rechain.dao.user.spaces.members.invitation.admin.ResendOutcome.Resent;
import com.rechain.dao.user.spaces.members.invitation.admin.ResendOutcome.TooManyToday;
import com.rechain.dao.user.spaces.members.invitation.admin.ResendOutcome.UnknownSpace;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Sends all pending invitations of a space again over HTTP. */
@Path("/api/v1/spaces/{idOrSlug}/invitations/resend")
@Tag(name = "invitations")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class ResendResource {
    private final ResendService invitations;
    private final CurrentCaller caller;

    ResendResource(ResendService invitations, CurrentCaller caller) {
        this.invitations = invitations;
        this.caller = caller;
    }

    /** How many invitations were sent. */
    @Schema(name = "ResentInvitations")
    record ResentView(@Schema(examples = "120") int sent) {}

    @POST
    @Operation(
            operationId = "resendAllInvitations",
            summary = "Send all pending invitations again",
            description =
                    "For owners, and for admins as far as they may offer the roles. Those that were sent in the last"
                            + " ten minutes are left out, and so are open links. Sends up to 5,000, and no more than the"
                            + " space may send in a day. Repeat the request until the response says 0.")
    @APIResponseSchema(ResentView.class)
    @Problems("forbidden: only owners and admins may")
    @Problems("not-found: no space that I may see")
    @Problems("space-closed")
    @Problems("too-many-requests: the space may send no more today")
    public Response resendAll(@PathParam("idOrSlug") String idOrSlug) {
        return switch (invitations.resendAll(SpaceKey.parse(idOrSlug), caller.require().userId())) {
            case Resent(int number) -> Response.ok(new ResentView(number)).build();
            case TooManyToday() ->
                    ProblemResponses.of(
                            PlatformProblem.TOO_MANY_REQUESTS
                                    .with(
                                            "The space has sent as many invitations as it may in 24 hours. Send the rest"
                                                    + " later.")
                                    .retryAfter(Duration.ofHours(1)));
            case NotAllowed() ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Only owners and admins may send invitations again."));
            case UnknownSpace() -> ProblemResponses.of(NotFound.space());
        };
    }
}
