package com.rechain.dao.user.identity.login.password;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.identity.login.password.PasswordChangeOutcome.Changed;
import com.rechain.dao.user.identity.login.password.PasswordChangeOutcome.Flawed;
import com.rechain.dao.user.identity.login.password.PasswordChangeOutcome.Throttled;
import com.rechain.dao.user.identity.login.password.PasswordChangeOutcome.WrongPassword;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle;
import com.rechain.dao.user.identity.password.policy.PasswordFlaw;
import com.rechain.dao.user.shared.web.Client;
import io.quarkus.security.Authenticated;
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
import java.time.Duration;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Changes the caller's password over HTTP. */
@Path("/api/v1/auth/change-password")
@Tag(name = "auth")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class PasswordResource {
    private final PasswordChangeService passwords;
    private final CurrentCaller caller;

    PasswordResource(PasswordChangeService passwords, CurrentCaller caller) {
        this.passwords = passwords;
        this.caller = caller;
    }

    @POST
    @Operation(
            operationId = "changePassword",
            summary = "Change my password",
            description = "All my other sessions end.")
    @APIResponse(responseCode = "204", description = "Changed")
    @Problems("malformed-request: the new password cannot be used")
    @Problems({"wrong-password", "wallet-only"})
    @Problems("too-many-requests: too many failures, or overload")
    public Response change(
            @NotNull @Valid ChangePasswordRequest request, @Context HttpServerRequest http) {
        return switch (passwords.change(caller.require(), request, Client.of(http))) {
            case Changed() -> Response.noContent().build();
            case WrongPassword() -> PasswordConfirmation.wrongPassword();
            case Flawed(PasswordFlaw flaw) -> ProblemResponses.of(flaw.problem("newPassword"));
            case Throttled(Duration delay) -> LoginThrottle.refused(delay);
        };
    }
}
