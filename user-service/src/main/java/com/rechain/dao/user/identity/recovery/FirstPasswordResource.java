package com.rechain.dao.user.identity.recovery;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.identity.secondfactor.proof.RecentSignIn;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Lets people who have signed in without a password choose one, over HTTP. */
@Path("/api/v1/auth/password")
@Tag(name = "auth")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class FirstPasswordResource {
    private final FirstPasswordService passwords;
    private final RecentSignIn recent;
    private final CurrentCaller caller;

    FirstPasswordResource(
            FirstPasswordService passwords, RecentSignIn recent, CurrentCaller caller) {
        this.passwords = passwords;
        this.recent = recent;
        this.caller = caller;
    }

    /** Whether an account has a password. */
    public record PasswordState(boolean exists) {}

    /** The body of a request to choose a first password. */
    public record FirstPasswordRequest(
            @Schema(
                            required = true,
                            examples = "notes upon the memoir by Menabrea",
                            minLength = 15,
                            maxLength = 128)
                    @NotNull
                    String newPassword) {
        /** Leaves the password out, so that no log has it. */
        @Override
        public String toString() {
            return "FirstPasswordRequest[…]";
        }
    }

    @GET
    @Operation(operationId = "passwordState", summary = "Whether I have a password")
    @APIResponseSchema(PasswordState.class)
    public Response state() {
        return Ok.noStore(new PasswordState(passwords.exists(caller.require().userId())));
    }

    @POST
    @Operation(
            operationId = "chooseFirstPassword",
            summary = "Choose my first password",
            description = "Needs a sign-in in the last ten minutes.")
    @APIResponse(responseCode = "204", description = "Saved")
    @Problems("malformed-request: the password cannot be used")
    @Problems({"recent-sign-in-required", "password-exists", "wallet-only"})
    @Problems("too-many-requests: hashing is overloaded")
    public Response choose(@NotNull @Valid FirstPasswordRequest request) {
        Caller me = caller.require();
        if (!recent.mayChangeSignInMethods(me)) {
            return RecentSignIn.signInRequiredResponse();
        }
        return passwords
                .choose(me.userId(), request.newPassword())
                .map(ProblemResponses::of)
                .orElseGet(() -> Response.noContent().build());
    }
}
