package com.rechain.dao.user.identity.passkey.signin;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.identity.login.cookie.SignedInResponses;
import com.rechain.dao.user.identity.login.cookie.SignedInView;
import com.rechain.dao.user.identity.passkey.browser.RequestOptions;
import com.rechain.dao.user.identity.passkey.browser.SignedChallenge;
import com.rechain.dao.user.identity.passkey.verification.RelyingParty;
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

/** Signs people in over HTTP with a passkey alone. */
@Path("/api/v1/auth/login/passkey")
@Tag(name = "auth")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class PasskeySignInResource {
    private final PasskeySignInService service;
    private final SignedInResponses responses;

    PasskeySignInResource(PasskeySignInService service, SignedInResponses responses) {
        this.service = service;
        this.responses = responses;
    }

    @POST
    @Path("/options")
    @Operation(
            operationId = "beginPasskeySignIn",
            summary = "Begin to sign in with a passkey",
            description =
                    "Pass the response to PublicKeyCredential.parseRequestOptionsFromJSON, and its result to"
                            + " navigator.credentials.get. The challenge works once, for ten minutes. The response is"
                            + " the same for everyone but for the challenge.")
    @APIResponseSchema(RequestOptions.class)
    @Problems("passkeys-unavailable")
    public Response options() {
        return service.options().map(Ok::noStore).orElseGet(RelyingParty::unavailableResponse);
    }

    @POST
    @Operation(
            operationId = "signInWithPasskey",
            summary = "Sign in with a passkey",
            description =
                    "Send what toJSON() of the PublicKeyCredential gives. The response is the same as after a sign-in"
                            + " by password. There is no second factor, because the device has verified its holder.")
    @APIResponseSchema(SignedInView.class)
    @Problems({"invalid-passkey", "account-suspended"})
    public Response signIn(
            @NotNull @Valid SignedChallenge signed,
            @Context HttpHeaders headers,
            @Context HttpServerRequest http) {
        Client client = Client.of(http);
        return responses.afterAttempt(service.signIn(signed, client), client, headers);
    }
}
