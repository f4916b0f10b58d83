package com.rechain.dao.user.identity.login;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.login.LoginOutcome.SecondFactorNeeded;
import com.rechain.dao.user.identity.login.LoginOutcome.SignedIn;
import com.rechain.dao.user.identity.login.LoginOutcome.Suspended;
import com.rechain.dao.user.identity.login.LoginOutcome.Throttled;
import com.rechain.dao.user.identity.login.LoginOutcome.WrongCredentials;
import com.rechain.dao.user.identity.login.cookie.SignedInResponses;
import com.rechain.dao.user.identity.login.cookie.SignedInView;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle;
import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import com.rechain.dao.user.shared.web.UserProblem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.ExampleObject;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Signs people in over HTTP. */
@Path("/api/v1/auth/login")
@Tag(name = "auth")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class LoginResource {
    private final LoginService logins;
    private final SignedInResponses responses;

    LoginResource(LoginService logins, SignedInResponses responses) {
        this.logins = logins;
        this.responses = responses;
    }

    @POST
    @Operation(
            operationId = "signIn",
            summary = "Sign in",
            description =
                    "The response has the access token. The refresh token comes in an HttpOnly cookie. Another cookie"
                            + " marks the device as known. A sign-in from an unknown device is told to the holder by"
                            + " mail. If the account has a second factor, the answer is 401 with the code"
                            + " second-factor-required. It has a ticket, the methods that the account can use, and"
                            + " passkeyOptions if it has passkeys. Go on at /auth/login/second-factor.")
    @RequestBody(
            required = true,
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = LoginRequest.class),
                            examples = {
                                @ExampleObject(
                                        name = "demo",
                                        summary = "A member of the demo data",
                                        value = ExampleAccounts.DEMO_SIGN_IN),
                                @ExampleObject(
                                        name = "registered",
                                        summary =
                                                "The account that the example of registering creates",
                                        value = ExampleAccounts.NEW_SIGN_IN)
                            }))
    @APIResponseSchema(SignedInView.class)
    @Problems("invalid-credentials: unknown address or wrong password")
    @Problems("second-factor-required: the password is right, but not enough")
    @Problems("account-suspended, with the reason. Only told after the right password")
    @Problems("too-many-requests: too many failures, or overload")
    public Response login(
            @NotNull @Valid LoginRequest request,
            @Context HttpHeaders headers,
            @Context HttpServerRequest http) {
        if ((request.email() == null) == (request.handle() == null)) {
            return ProblemResponses.of(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("Send either email or handle.")
                            .because("email", "required", "must be sent unless there is a handle"));
        }
        Client client = Client.of(http);
        return switch (login(request, client)) {
            case SignedIn(OpenedSession session, AccountView account) ->
                    responses.afterSignIn(session, account, client, headers);
            case SecondFactorNeeded(Problem next) -> ProblemResponses.of(next);
            case WrongCredentials() ->
                    ProblemResponses.of(
                            UserProblem.INVALID_CREDENTIALS.with(
                                    "Check the e-mail address and the password."));
            case Suspended(String reason) -> ProblemResponses.of(SignIns.suspended(reason));
            case Throttled(Duration delay) -> LoginThrottle.refused(delay);
        };
    }

    private LoginOutcome login(LoginRequest request, Client client) {
        Optional<EmailAddress> email =
                Optional.ofNullable(request.email()).flatMap(EmailAddress::parse);
        if (email.isPresent()) {
            return logins.login(email.get(), request.password(), client);
        }
        Handle handle = Optional.ofNullable(request.handle()).flatMap(Handle::parse).orElseThrow();
        return logins.login(handle, request.password(), client);
    }
}
