package com.rechain.dao.user.identity.secondfactor.proof;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.identity.login.password.PasswordConfirmation;
import com.rechain.dao.user.identity.login.password.PasswordVerdict;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle;
import com.rechain.dao.user.identity.session.SessionService;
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

/** Lets a signed-in caller re-enter their password before changing sign-in methods. */
@Path("/api/v1/auth/confirm-password")
@Tag(name = "auth")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class ConfirmPasswordResource {
    private final PasswordConfirmation passwords;
    private final SessionService sessions;
    private final CurrentCaller caller;

    ConfirmPasswordResource(
            PasswordConfirmation passwords, SessionService sessions, CurrentCaller caller) {
        this.passwords = passwords;
        this.sessions = sessions;
        this.caller = caller;
    }

    @POST
    @Operation(
            operationId = "confirmPassword",
            summary = "Enter my password again",
            description =
                    "For the next ten minutes, I can change my passkeys, authenticator app and recovery codes in this"
                            + " session. A new session can do so for its first ten minutes.")
    @APIResponse(responseCode = "204", description = "The password is right")
    @Problems({"wrong-password", "wallet-only"})
    @Problems("too-many-requests: too many failures, or overload")
    public Response confirm(
            @NotNull @Valid ConfirmPasswordRequest request, @Context HttpServerRequest http) {
        Caller me = caller.require();
        return switch (passwords.check(me, request.currentPassword(), Client.of(http))) {
            case PasswordVerdict.Right _ -> {
                sessions.confirmPassword(me.userId(), me.sessionId());
                yield Response.noContent().build();
            }
            case PasswordVerdict.Wrong() -> PasswordConfirmation.wrongPassword();
            case PasswordVerdict.Throttled(Duration delay) -> LoginThrottle.refused(delay);
        };
    }
}
