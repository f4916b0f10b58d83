package com.rechain.dao.user.identity.secondfactor.totp;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.secondfactor.RecoveryCodesView;
import com.rechain.dao.user.identity.secondfactor.proof.RecentSignIn;
import com.rechain.dao.user.identity.secondfactor.totp.ConfirmAppOutcome.Confirmed;
import com.rechain.dao.user.identity.secondfactor.totp.ConfirmAppOutcome.NothingToConfirm;
import com.rechain.dao.user.identity.secondfactor.totp.ConfirmAppOutcome.WrongCode;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Sets up and removes the caller's authenticator app over HTTP. */
@Path("/api/v1/auth/second-factors/authenticator-app")
@Tag(name = "auth")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class TotpResource {
    private final AuthenticatorApps apps;
    private final RecentSignIn recentSignIn;
    private final CurrentCaller caller;

    TotpResource(AuthenticatorApps apps, RecentSignIn recentSignIn, CurrentCaller caller) {
        this.apps = apps;
        this.recentSignIn = recentSignIn;
        this.caller = caller;
    }

    @POST
    @Operation(
            operationId = "beginAuthenticatorAppSetup",
            summary = "Begin to set up an authenticator app",
            description =
                    "The secret is shown only in this response. Send the first code of the app to /confirmation within"
                            + " 15 minutes. Until then nothing changes.")
    @APIResponseSchema(NewTotpView.class)
    @Problems({"recent-sign-in-required", "wallet-only"})
    public Response begin() {
        Caller me = caller.require();
        return recentSignIn.mayChangeSignInMethods(me)
                ? apps.begin(me).map(Ok::noStore).orElseGet(RecentSignIn::signInRequiredResponse)
                : RecentSignIn.signInRequiredResponse();
    }

    @POST
    @Path("/confirmation")
    @Operation(
            operationId = "confirmAuthenticatorApp",
            summary = "Confirm a new authenticator app",
            description =
                    "From now on, signing in by password needs a second factor. The app replaces the one that you had."
                            + " The response has recovery codes if you have none left. Sending the same code again"
                            + " changes nothing, and shows no recovery codes; get new ones if you have not seen them.")
    @APIResponseSchema(RecoveryCodesView.class)
    @Problems("malformed-request: the code is wrong, or it took too long")
    @Problems("too-many-requests: hashing is overloaded")
    public Response confirm(@NotNull @Valid TotpCodeRequest request) {
        return switch (apps.confirm(caller.require().userId(), request.code())) {
            case Confirmed(List<String> codes) -> Ok.noStore(new RecoveryCodesView(codes));
            case WrongCode() ->
                    refused(
                            "This is not the present code of the new app. Check the time of your phone,"
                                    + " or begin again.");
            case NothingToConfirm() ->
                    refused(
                            "No new app is waiting for a code: it was confirmed before, or it took too"
                                    + " long. See whether you have one, or begin again.");
        };
    }

    private static Response refused(String why) {
        return ProblemResponses.of(
                PlatformProblem.MALFORMED_REQUEST
                        .with(why)
                        .because("code", "code", "is not a present code"));
    }

    @DELETE
    @Operation(operationId = "removeAuthenticatorApp", summary = "Remove my authenticator app")
    @APIResponse(responseCode = "204", description = "Removed")
    @Problems({"recent-sign-in-required", "wallet-only"})
    @Problems("not-found: I have none")
    public Response remove() {
        Caller me = caller.require();
        if (!recentSignIn.mayChangeSignInMethods(me)) {
            return RecentSignIn.signInRequiredResponse();
        }
        return apps.remove(me.userId())
                ? Response.noContent().build()
                : ProblemResponses.of(
                        PlatformProblem.NOT_FOUND.with("You have no authenticator app."));
    }
}
