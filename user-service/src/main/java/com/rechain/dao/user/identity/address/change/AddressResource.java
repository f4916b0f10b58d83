package com.rechain.dao.user.identity.address.change;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.identity.address.change.EmailChangeOutcome.Requested;
import com.rechain.dao.user.identity.address.change.EmailChangeOutcome.TooManyMails;
import com.rechain.dao.user.identity.address.change.EmailChangeOutcome.TooManyPasswords;
import com.rechain.dao.user.identity.address.change.EmailChangeOutcome.WrongPassword;
import com.rechain.dao.user.identity.login.password.PasswordConfirmation;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle;
import com.rechain.dao.user.identity.login.throttle.MailThrottle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Changes the caller's email address over HTTP. */
@Path("/api/v1/users/me/email")
@Tag(name = "users")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class AddressResource {
    private final EmailChangeService changes;
    private final CurrentCaller caller;

    AddressResource(EmailChangeService changes, CurrentCaller caller) {
        this.changes = changes;
        this.caller = caller;
    }

    @PUT
    @Operation(
            operationId = "changeMyEmail",
            summary = "Change my e-mail address",
            description =
                    "The new address gets a link, and is yours once you have used it. Then both addresses get a mail."
                            + " For seven days, a link in the mail to the old one takes the change back.")
    @APIResponse(responseCode = "202", description = "The link will be sent")
    @Problems({"wrong-password", "wallet-only"})
    @Problems("too-many-requests: too many failures or mails, or overload")
    public Response change(
            @NotNull @Valid ChangeAddressRequest request, @Context HttpServerRequest http) {
        EmailAddress wanted = EmailAddress.parse(request.email()).orElseThrow();
        return switch (changes.request(
                caller.require(), wanted, request.currentPassword(), Client.of(http))) {
            case Requested() -> Response.accepted().build();
            case WrongPassword() -> PasswordConfirmation.wrongPassword();
            case TooManyPasswords(Duration delay) -> LoginThrottle.refused(delay);
            case TooManyMails(Duration delay) -> MailThrottle.refused(delay);
        };
    }
}
