package com.rechain.dao.user.identity.oidc;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.login.cookie.KnownDevices;
import com.rechain.dao.user.identity.login.cookie.SignedInResponses;
import com.rechain.dao.user.identity.login.cookie.SignedInView;
import com.rechain.dao.user.identity.oidc.proof.BeginOutcome;
import com.rechain.dao.user.identity.oidc.proof.BeginOutcome.Begun;
import com.rechain.dao.user.identity.oidc.proof.OidcAuthentication;
import com.rechain.dao.user.identity.oidc.proof.OidcSignInCookie;
import com.rechain.dao.user.identity.oidc.provider.IdentityProvider;
import com.rechain.dao.user.identity.oidc.provider.SignInAttempt;
import com.rechain.dao.user.identity.oidc.signin.ProviderSignIns;
import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.identity.session.SignInOutcome.Refused;
import com.rechain.dao.user.identity.session.SignInOutcome.SignedIn;
import com.rechain.dao.user.shared.web.Client;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Signs people in with an OpenID Connect provider over HTTP. */
@Path(OidcResource.PATH)
@Tag(name = "auth")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class OidcResource {
    static final String PATH = "/api/v1/auth/oidc";

    private final IdentityProvider provider;
    private final OidcAuthentication proofs;
    private final ProviderSignIns signIns;
    private final OidcSignInCookie cookie;
    private final SignedInResponses responses;
    private final KnownDevices devices;
    private final Chains chains;

    OidcResource(
            IdentityProvider provider,
            OidcAuthentication proofs,
            ProviderSignIns signIns,
            OidcSignInCookie cookie,
            SignedInResponses responses,
            KnownDevices devices,
            Chains chains) {
        this.provider = provider;
        this.proofs = proofs;
        this.signIns = signIns;
        this.cookie = cookie;
        this.responses = responses;
        this.devices = devices;
        this.chains = chains;
    }

    @GET
    @Operation(
            operationId = "getProviderOffer",
            summary = "Whether I can sign in with a provider or a wallet")
    @APIResponse(responseCode = "200")
    public OfferView offer() {
        return new OfferView(
                provider.name().isPresent(), provider.name().orElse(null), !chains.isEmpty());
    }

    @POST
    @Path("/begin")
    @Operation(
            operationId = "beginProviderSignIn",
            summary = "Begin to sign in with the provider",
            description =
                    "The response has the address where you sign in, and a cookie that ties it to your browser for ten"
                            + " minutes. The provider then sends you back to /sign-in/callback with a code and a state."
                            + " Finish with them and the cookie.")
    @APIResponseSchema(BegunSignInView.class)
    @Problems("not-found: there is no provider")
    @Problems("unavailable: the provider does not answer")
    public Response begin() {
        return switch (proofs.begin()) {
            case Begun(SignInAttempt attempt, String address) ->
                    Response.ok(new BegunSignInView(address))
                            .cookie(cookie.of(attempt))
                            .header(HttpHeaders.CACHE_CONTROL, "no-store")
                            .build();
            case BeginOutcome.Refused(Problem problem) -> ProblemResponses.of(problem);
        };
    }

    @POST
    @Path("/finish")
    @Operation(
            operationId = "finishProviderSignIn",
            summary = "Finish to sign in with the provider",
            description =
                    "The response is that of /auth/login. The first sign-in creates an account, unless an account has"
                            + " confirmed the address that the provider names. In that case, sign in to it, and add the"
                            + " identity at /users/me/identities.")
    @APIResponseSchema(SignedInView.class)
    @Problems("identity-not-proved: the provider refuses the code")
    @Problems("account-suspended")
    @Problems("not-found: there is no provider")
    @Problems("email-taken: an account has confirmed your address")
    @Problems("sign-in-closed: it was finished, has expired or began in another browser")
    @Problems("unavailable: the provider does not answer")
    public Response finish(
            @NotNull @Valid FinishSignInRequest request,
            @Context HttpHeaders headers,
            @Context HttpServerRequest http) {
        Client client = Client.of(http);
        return switch (signIns.finish(
                cookie.read(headers), request.code(), request.state(), client)) {
            case SignedIn(OpenedSession session, AccountView account) ->
                    responses.of(
                            session,
                            account,
                            devices.recordSignIn(account, client, headers, PATH + "/finish"),
                            cookie.deletionCookie());
            case Refused(Problem problem) -> ProblemResponses.of(problem);
        };
    }
}
