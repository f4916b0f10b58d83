package com.rechain.dao.user.identity.address;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.address.ResendConfirmationOutcome.NothingToConfirm;
import com.rechain.dao.user.identity.address.ResendConfirmationOutcome.Requested;
import com.rechain.dao.user.identity.address.ResendConfirmationOutcome.Throttled;
import com.rechain.dao.user.identity.login.throttle.MailThrottle;
import com.rechain.dao.user.shared.web.Client;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Resends the mail that confirms the caller's email address. */
@Path("/api/v1/users/me/email/confirmation")
@Tag(name = "users")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class AddressConfirmationResource {
    private final EmailConfirmationMails confirmations;
    private final CurrentCaller caller;

    AddressConfirmationResource(EmailConfirmationMails confirmations, CurrentCaller caller) {
        this.confirmations = confirmations;
        this.caller = caller;
    }

    @POST
    @Operation(
            operationId = "resendEmailConfirmation",
            summary = "Send me another mail to confirm my address",
            description =
                    "A new account gets the first mail by itself. The link in the last mail is the one that works.")
    @APIResponse(responseCode = "202", description = "The mail will be sent")
    @Problems("state-conflict: the address is confirmed, or you have none")
    @Problems("too-many-requests: the address has got too many mails lately")
    public Response request(@Context HttpServerRequest http) {
        return switch (confirmations.requestAgain(caller.require().userId(), Client.of(http))) {
            case Requested() -> Response.accepted().build();
            case NothingToConfirm() ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT.with(
                                    "Your account has no address that needs to be confirmed."));
            case Throttled(Duration delay) -> MailThrottle.refused(delay);
        };
    }
}
