package com.rechain.dao.user.identity.passkey;

import com.rechain.dao.platform.http.Created;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.LastMethod;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Removed;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Unknown;
import com.rechain.dao.user.identity.passkey.verification.RelyingParty;
import com.rechain.dao.user.identity.secondfactor.proof.RecentSignIn;
import com.rechain.dao.user.shared.text.PlainText;
import com.rechain.dao.user.shared.web.UserProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Manages the caller's passkeys over HTTP. */
@Path("/api/v1/auth/passkeys")
@Tag(name = "auth")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class PasskeyResource {
    private final Passkeys passkeys;
    private final RecentSignIn recentSignIn;
    private final CurrentCaller caller;

    PasskeyResource(Passkeys passkeys, RecentSignIn recentSignIn, CurrentCaller caller) {
        this.passkeys = passkeys;
        this.recentSignIn = recentSignIn;
        this.caller = caller;
    }

    /** All passkeys of an account: there are at most 20. */
    @Schema(name = "Passkeys")
    record PasskeyList(List<PasskeyView> items) {}

    /** The new name of a passkey. */
    public record RenamePasskeyRequest(
            @Schema(required = true, examples = "My old phone", minLength = 1, maxLength = 100)
                    @NotNull
                    @PlainText(min = 1, max = 100)
                    String name) {
        public RenamePasskeyRequest {
            // Null is possible here: validation runs later and rejects it.
            if (name != null) {
                name = WrittenText.cleanLine(name);
            }
        }
    }

    @GET
    @Operation(operationId = "listPasskeys", summary = "My passkeys, newest first")
    @APIResponseSchema(PasskeyList.class)
    public Response list() {
        return Ok.noStore(new PasskeyList(passkeys.list(caller.require().userId())));
    }

    @POST
    @Operation(
            operationId = "addPasskey",
            summary = "Register a passkey",
            description =
                    "The credential is what toJSON() of the new PublicKeyCredential gives. I can sign in with the"
                            + " passkey alone. From now on, signing in by password needs a second factor. The response"
                            + " has recovery codes if I have none left. If the request is sent again, it has none.")
    @APIResponseSchema(
            value = NewPasskeyView.class,
            responseCode = "201",
            responseDescription = "The passkey")
    @Problems("malformed-request: also if the passkey was not created for /auth/passkey-options")
    @Problems({"passkey-taken", "too-many-passkeys", "passkeys-unavailable"})
    @Problems("too-many-requests: hashing is overloaded")
    public Response add(@NotNull @Valid AddPasskeyRequest request) {
        return switch (passkeys.add(caller.require().userId(), request)) {
            case AddPasskeyOutcome.Added(NewPasskeyView added) ->
                    Created.at("/api/v1/auth/passkeys/" + added.passkey().id())
                            .entity(added)
                            .header(HttpHeaders.CACHE_CONTROL, "no-store")
                            .build();
            case AddPasskeyOutcome.Unavailable() -> RelyingParty.unavailableResponse();
            case AddPasskeyOutcome.Refused() ->
                    ProblemResponses.of(
                            PlatformProblem.MALFORMED_REQUEST
                                    .with(
                                            "The passkey was not created for this platform and account, or too long ago."
                                                    + " Begin again.")
                                    .because("credential", "passkey", "does not fit its options"));
            case AddPasskeyOutcome.Taken() ->
                    ProblemResponses.of(
                            UserProblem.PASSKEY_TAKEN.with("Sign in with it, or use another."));
            case AddPasskeyOutcome.TooMany() ->
                    ProblemResponses.of(
                            UserProblem.TOO_MANY_PASSKEYS.with(
                                    "Remove a passkey that you do not need any more."));
        };
    }

    @PUT
    @Path("/{id}")
    @Operation(operationId = "renamePasskey", summary = "Rename a passkey")
    @APIResponseSchema(PasskeyView.class)
    @Problems("not-found: no passkey of mine")
    public Response rename(@PathParam("id") UUID id, @NotNull @Valid RenamePasskeyRequest request) {
        return passkeys.rename(caller.require().userId(), id, request.name())
                .map(Ok::noStore)
                .orElseGet(PasskeyResource::unknown);
    }

    @DELETE
    @Path("/{id}")
    @Operation(operationId = "removePasskey", summary = "Remove a passkey")
    @APIResponse(responseCode = "204", description = "Removed")
    @Problems({"recent-sign-in-required", "wallet-only"})
    @Problems("not-found: no passkey of mine")
    @Problems("last-sign-in-method: you could not sign in any more")
    public Response remove(@PathParam("id") UUID id) {
        Caller me = caller.require();
        if (!recentSignIn.mayChangeSignInMethods(me)) {
            return RecentSignIn.signInRequiredResponse();
        }
        return switch (passkeys.remove(me.userId(), id)) {
            case Removed() -> Response.noContent().build();
            case Unknown() -> unknown();
            case LastMethod() ->
                    ProblemResponses.of(
                            UserProblem.LAST_SIGN_IN_METHOD.with(
                                    "Set a password first (you get a link for it by forgot-password), or register"
                                            + " another passkey."));
        };
    }

    private static Response unknown() {
        return ProblemResponses.of(
                PlatformProblem.NOT_FOUND.with("You have no passkey with this id."));
    }
}
