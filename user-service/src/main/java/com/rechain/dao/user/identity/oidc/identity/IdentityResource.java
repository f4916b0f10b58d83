package com.rechain.dao.user.identity.oidc.identity;

import com.rechain.dao.platform.http.Created;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.LastMethod;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Removed;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Unknown;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.BelongsToAnother;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.Linked;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.Throttled;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.TooMany;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.Unproved;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.WrongPassword;
import com.rechain.dao.user.identity.oidc.proof.OidcSignInCookie;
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

/** Lists, links and unlinks the caller's OpenID Connect identities over HTTP. */
@Path("/api/v1/users/me/identities")
@Tag(name = "users")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class IdentityResource {
    private final IdentityLinking linking;
    private final OidcSignInCookie cookie;
    private final CurrentCaller caller;

    IdentityResource(IdentityLinking linking, OidcSignInCookie cookie, CurrentCaller caller) {
        this.linking = linking;
        this.cookie = cookie;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "listMyIdentities",
            summary = "My identities at the provider, newest first",
            description = "All of them are on one page: an account has at most ten.")
    @APIResponse(responseCode = "200", description = "One page")
    public Page<IdentityView> list() {
        return new Page<>(linking.list(caller.require()), null);
    }

    @POST
    @Operation(
            operationId = "addIdentity",
            summary = "Add an identity at the provider to my account",
            description =
                    "From then on I can sign in with it. Begin at /auth/oidc/begin, sign in at the provider, and send"
                            + " the code and the state of the address that you come back to, with the cookie. Do not"
                            + " press the button on that page. Setting a forgotten password anew removes the identities"
                            + " that were added in this way.")
    @APIResponseSchema(
            value = IdentityView.class,
            responseCode = "201",
            responseDescription = "The identity")
    @Problems("unauthenticated")
    @Problems("identity-not-proved: the provider refuses the code")
    @Problems({"wrong-password", "wallet-only"})
    @Problems("not-found: there is no provider")
    @Problems("identity-taken")
    @Problems("state-conflict: you have too many identities")
    @Problems("sign-in-closed")
    @Problems("too-many-requests: too many failures, or overload")
    @Problems("unavailable: the provider does not answer")
    public Response link(
            @NotNull @Valid LinkIdentityRequest request,
            @Context HttpHeaders headers,
            @Context HttpServerRequest http) {
        return switch (linking.link(
                caller.require(), request, cookie.read(headers), Client.of(http))) {
            case Linked(IdentityView identity) ->
                    Created.at("/api/v1/users/me/identities/" + identity.id())
                            .entity(identity)
                            .cookie(cookie.deletionCookie())
                            .build();
            case WrongPassword() ->
                    ProblemResponses.of(
                            UserProblem.WRONG_PASSWORD.with(
                                    "currentPassword is not the password of your account. If it has none yet, ask for"
                                            + " a link to choose one."));
            case Throttled(Duration delay) -> LoginThrottle.refused(delay);
            case Unproved(Problem problem) -> ProblemResponses.of(problem);
            case BelongsToAnother() ->
                    ProblemResponses.of(
                            UserProblem.IDENTITY_TAKEN.with(
                                    "Sign in with the provider to use the other account, or remove the identity"
                                            + " there."));
            case TooMany(int most) ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT.with(
                                    "An account can have %d identities. Remove one first."
                                            .formatted(most)));
        };
    }

    @DELETE
    @Path("/{id}")
    @Operation(
            operationId = "removeIdentity",
            summary = "Remove an identity at the provider from my account")
    @APIResponse(responseCode = "204", description = "Removed")
    @Problems("not-found: no identity of mine")
    @Problems("last-sign-in-method: you could not sign in any more")
    public Response remove(@PathParam("id") UUID id) {
        return switch (linking.remove(caller.require(), id)) {
            case Removed() -> Response.noContent().build();
            case Unknown() ->
                    ProblemResponses.of(
                            PlatformProblem.NOT_FOUND.with("You have no identity with this id."));
            case LastMethod() ->
                    ProblemResponses.of(
                            UserProblem.LAST_SIGN_IN_METHOD.with(
                                    "Set a password first (you get a link for it by forgot-password), or register a passkey."));
        };
    }
}
