package com.rechain.dao.user.identity.recovery;

import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.identity.login.throttle.MailThrottle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Lets people who have forgotten their password request a reset link, over HTTP. */
@Path("/api/v1/auth/forgot-password")
@Tag(name = "auth")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class ForgotPasswordResource {
    private final PasswordResets resets;

    ForgotPasswordResource(PasswordResets resets) {
        this.resets = resets;
    }

    @POST
    @Operation(
            operationId = "sendPasswordResetMail",
            summary = "Send me a link to choose a new password",
            description =
                    "The response is the same whether the address has an account or not. Only an account that has"
                            + " confirmed the address gets a mail. If yours has not, register again with the address.")
    @APIResponse(responseCode = "202", description = "Accepted")
    @Problems("too-many-requests: too many mails were asked for")
    public Response request(
            @NotNull @Valid ForgotPasswordRequest request, @Context HttpServerRequest http) {
        EmailAddress email = EmailAddress.parse(request.email()).orElseThrow();
        return resets.request(email, Client.of(http))
                .map(MailThrottle::refused)
                .orElseGet(() -> Response.accepted().build());
    }
}
