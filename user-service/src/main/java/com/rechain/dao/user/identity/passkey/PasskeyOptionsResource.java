package com.rechain.dao.user.identity.passkey;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.identity.passkey.browser.CreationOptions;
import com.rechain.dao.user.identity.passkey.verification.RelyingParty;
import com.rechain.dao.user.identity.secondfactor.proof.RecentSignIn;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Serves the options that the caller's browser needs to create a passkey. */
@Path("/api/v1/auth/passkey-options")
@Tag(name = "auth")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class PasskeyOptionsResource {
    private final Passkeys passkeys;
    private final RecentSignIn recentSignIn;
    private final CurrentCaller caller;

    PasskeyOptionsResource(Passkeys passkeys, RecentSignIn recentSignIn, CurrentCaller caller) {
        this.passkeys = passkeys;
        this.recentSignIn = recentSignIn;
        this.caller = caller;
    }

    @POST
    @Operation(
            operationId = "beginPasskeyRegistration",
            summary = "Begin to register a passkey",
            description =
                    "Pass the response to PublicKeyCredential.parseCreationOptionsFromJSON, and its result to"
                            + " navigator.credentials.create. The challenge works once, for ten minutes.")
    @APIResponseSchema(CreationOptions.class)
    @Problems({"recent-sign-in-required", "passkeys-unavailable", "wallet-only"})
    public Response options() {
        Caller me = caller.require();
        return recentSignIn.mayChangeSignInMethods(me)
                ? passkeys.options(me).map(Ok::noStore).orElseGet(RelyingParty::unavailableResponse)
                : RecentSignIn.signInRequiredResponse();
    }
}
