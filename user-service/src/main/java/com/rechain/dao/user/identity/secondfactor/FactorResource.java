package com.rechain.dao.user.identity.secondfactor;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.identity.secondfactor.proof.RecentSignIn;
import com.rechain.dao.user.shared.web.UserProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Shows the caller's second factors over HTTP, and replaces the recovery codes. */
@Path("/api/v1/auth/second-factors")
@Tag(name = "auth")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class FactorResource {
    private final FactorChanges factors;
    private final RecentSignIn recentSignIn;
    private final CurrentCaller caller;

    FactorResource(FactorChanges factors, RecentSignIn recentSignIn, CurrentCaller caller) {
        this.factors = factors;
        this.recentSignIn = recentSignIn;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "listSecondFactors",
            summary = "My second factors",
            description =
                    "With a passkey or an authenticator app, signing in by password needs a second factor.")
    @APIResponseSchema(Factors.class)
    public Response show() {
        return Ok.noStore(factors.find(caller.require().userId()));
    }

    @POST
    @Path("/recovery-codes")
    @Operation(
            operationId = "renewRecoveryCodes",
            summary = "Get new recovery codes",
            description =
                    "Ten codes, each of which works once in place of a passkey or an authenticator app. They are shown"
                            + " only in this response. The old ones stop working.")
    @APIResponseSchema(RecoveryCodesView.class)
    @Problems({"recent-sign-in-required", "no-second-factor", "wallet-only"})
    @Problems("too-many-requests: hashing is overloaded")
    public Response replaceCodes() {
        Caller me = caller.require();
        if (!recentSignIn.mayChangeSignInMethods(me)) {
            return RecentSignIn.signInRequiredResponse();
        }
        return factors.replaceCodes(me.userId())
                .map(codes -> Ok.noStore(new RecoveryCodesView(codes)))
                .orElseGet(() ->
                        ProblemResponses.of(
                                UserProblem.NO_SECOND_FACTOR.with(
                                        "Add a passkey or an authenticator app first.")));
    }
}
