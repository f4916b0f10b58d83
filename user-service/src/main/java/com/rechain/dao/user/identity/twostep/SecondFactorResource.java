package com.rechain.dao.user.identity.twostep;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.login.cookie.SignedInResponses;
import com.rechain.dao.user.identity.login.cookie.SignedInView;
import com.rechain.dao.user.shared.web.Client;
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
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Completes sign-ins over HTTP that began with a password. */
@Path("/api/v1/auth/login/second-factor")
@Tag(name = "auth")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class SecondFactorResource {
    private final SecondFactorService service;
    private final SignedInResponses responses;

    SecondFactorResource(SecondFactorService service, SignedInResponses responses) {
        this.service = service;
        this.responses = responses;
    }

    @POST
    @Operation(
            operationId = "signInWithSecondFactor",
            summary = "Complete a sign-in with a second factor",
            description =
                    "Begin at /auth/login. Its ticket works once, for ten minutes. The response is the same as there"
                            + " without a second factor.")
    @APIResponseSchema(SignedInView.class)
    @Problems("invalid-second-factor: try again with the same ticket")
    @Problems("sign-in-expired: begin with the password again")
    @Problems("too-many-requests: too many failures, or overload")
    public Response signIn(
            @NotNull @Valid SecondFactorRequest request,
            @Context HttpHeaders headers,
            @Context HttpServerRequest http) {
        if (!request.hasOneFactor()) {
            return ProblemResponses.of(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("Send one of code, recoveryCode and credential.")
                            .because("code", "required", "must be sent unless there is another"));
        }
        Client client = Client.of(http);
        return responses.afterAttempt(service.signIn(request, client), client, headers);
    }
}
