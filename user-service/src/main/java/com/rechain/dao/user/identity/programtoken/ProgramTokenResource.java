package com.rechain.dao.user.identity.programtoken;

import com.rechain.dao.platform.http.Created;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.login.password.PasswordConfirmation;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle;
import com.rechain.dao.user.identity.programtoken.CreateTokenOutcome.Throttled;
import com.rechain.dao.user.identity.programtoken.CreateTokenOutcome.TooManyTokens;
import com.rechain.dao.user.identity.programtoken.CreateTokenOutcome.WrongPassword;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.UserProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lists, creates and revokes the caller's program tokens (personal API tokens) over HTTP. */
@Path("/api/v1/users/me/tokens")
@Tag(name = "users")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class ProgramTokenResource {
    private final ProgramTokens tokens;
    private final CurrentCaller caller;

    ProgramTokenResource(ProgramTokens tokens, CurrentCaller caller) {
        this.tokens = tokens;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "listProgramTokens",
            summary = "The tokens of my programs, newest first")
    @APIResponse(responseCode = "200", description = "One page")
    public Page<ProgramTokenView> list(
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        return tokens.list(caller.require().userId(), PageLimit.of(limit), cursor);
    }

    @POST
    @Operation(
            operationId = "createProgramToken",
            summary = "Create a token for a program",
            description =
                    "The token is shown only in this response. The program exchanges it at /auth/token. If the response"
                            + " is lost, revoke the token and create another.")
    @APIResponseSchema(
            value = NewProgramTokenView.class,
            responseCode = "201",
            responseDescription = "The token, with its secret")
    @Problems({"wrong-password", "too-many-program-tokens", "wallet-only"})
    @Problems("too-many-requests: too many failures, or overload")
    public Response create(
            @NotNull @Valid CreateTokenRequest request, @Context HttpServerRequest http) {
        return switch (tokens.create(caller.require(), request, Client.of(http))) {
            case CreateTokenOutcome.Created(NewProgramTokenView token) ->
                    Created.at("/api/v1/users/me/tokens/" + token.details().id())
                            .entity(token)
                            .header(HttpHeaders.CACHE_CONTROL, "no-store")
                            .build();
            case WrongPassword() -> PasswordConfirmation.wrongPassword();
            case TooManyTokens() ->
                    ProblemResponses.of(
                            UserProblem.TOO_MANY_PROGRAM_TOKENS.with(
                                    "Revoke a token that you do not need any more."));
            case Throttled(Duration delay) -> LoginThrottle.refused(delay);
        };
    }

    @DELETE
    @Path("/{id}")
    @Operation(
            operationId = "revokeProgramToken",
            summary = "Revoke a token",
            description = "The program loses its access within seconds.")
    @APIResponse(responseCode = "204", description = "Revoked")
    @Problems("not-found: no valid token of mine")
    public Response revoke(@PathParam("id") UUID id) {
        return tokens.revoke(caller.require().userId(), id)
                ? Response.noContent().build()
                : ProblemResponses.of(
                        PlatformProblem.NOT_FOUND.with("You have no valid token with this id."));
    }
}
