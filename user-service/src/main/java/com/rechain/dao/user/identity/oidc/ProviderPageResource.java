package com.rechain.dao.user.identity.oidc;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.login.cookie.KnownDevices;
import com.rechain.dao.user.identity.login.cookie.SignedInResponses;
import com.rechain.dao.user.identity.oidc.page.PageHtml;
import com.rechain.dao.user.identity.oidc.page.PageResponses;
import com.rechain.dao.user.identity.oidc.page.PageTexts;
import com.rechain.dao.user.identity.oidc.proof.OidcSignInCookie;
import com.rechain.dao.user.identity.oidc.provider.IdentityProvider;
import com.rechain.dao.user.identity.oidc.signin.ProviderSignIns;
import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.identity.session.SignInOutcome.Refused;
import com.rechain.dao.user.identity.session.SignInOutcome.SignedIn;
import com.rechain.dao.user.shared.web.Client;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.CookieParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The OpenID Connect callback page. Its button finishes the sign-in; users who started in the web
 * app are redirected there instead. It serves HTML, so the API description omits it.
 */
@Path(IdentityProvider.RETURN_PATH)
@Produces(PageResponses.HTML)
@RunOnVirtualThread
public class ProviderPageResource {
    private static final String TEXT_KEY_PREFIX = "PROVIDER_SIGN_IN";

    /** The cookie that the web app sets when it redirects a user to the provider. */
    private static final String FROM_APP_COOKIE = "dao_sign_in_app";

    private static final String PAGE_OF_APP = "/signing-in";
    private static final int NOT_FOUND = 404;
    private static final int BAD_REQUEST = 400;

    private final IdentityProvider provider;
    private final ProviderSignIns signIns;
    private final OidcSignInCookie cookie;
    private final SignedInResponses responses;
    private final KnownDevices devices;

    ProviderPageResource(
            IdentityProvider provider,
            ProviderSignIns signIns,
            OidcSignInCookie cookie,
            SignedInResponses responses,
            KnownDevices devices) {
        this.provider = provider;
        this.signIns = signIns;
        this.cookie = cookie;
        this.responses = responses;
        this.devices = devices;
    }

    @GET
    @Operation(hidden = true)
    public Response show(
            @QueryParam("code") @Nullable String code,
            @QueryParam("state") @Nullable String state,
            @CookieParam(FROM_APP_COOKIE) @Nullable String fromApp,
            @HeaderParam(HttpHeaders.ACCEPT_LANGUAGE) @Nullable String language) {
        if (fromApp != null) {
            return backToApp(code, state);
        }
        PageTexts texts = PageTexts.preferred(language);
        Optional<String> name = provider.name();
        if (name.isEmpty()) {
            return refused(NOT_FOUND, texts, texts.get(TEXT_KEY_PREFIX + ".not-found"));
        }
        // The provider sends an error instead of a code if the person has not agreed.
        if (code == null || state == null) {
            return refused(BAD_REQUEST, texts, texts.get(TEXT_KEY_PREFIX + ".canceled"));
        }
        return PageResponses.of(200, new PageHtml(texts).form(TEXT_KEY_PREFIX, name.get()));
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @Operation(hidden = true)
    public Response press(
            @QueryParam("code") @Nullable String code,
            @QueryParam("state") @Nullable String state,
            @HeaderParam(HttpHeaders.ACCEPT_LANGUAGE) @Nullable String language,
            @Context HttpHeaders headers,
            @Context HttpServerRequest http) {
        PageTexts texts = PageTexts.preferred(language);
        if (code == null || state == null) {
            return refused(BAD_REQUEST, texts, texts.get(TEXT_KEY_PREFIX + ".canceled"));
        }
        Client client = Client.of(http);
        return switch (signIns.finish(cookie.read(headers), code, state, client)) {
            case SignedIn(OpenedSession session, AccountView account) -> {
                NewCookie device =
                        devices.recordSignIn(
                                account, client, headers, IdentityProvider.RETURN_PATH);
                yield done(texts, responses.of(session, account, device, cookie.deletionCookie()));
            }
            case Refused(Problem problem) ->
                    refused(
                            problem.status(),
                            texts,
                            texts.get(TEXT_KEY_PREFIX + "." + problem.code(), problem.detail()));
        };
    }

    /** Redirects to the web app, with the code in the URL fragment to keep it out of logs. */
    private static Response backToApp(@Nullable String code, @Nullable String state) {
        String fragment =
                code == null || state == null
                        ? ""
                        : "#code=" + encode(code) + "&state=" + encode(state);
        return Response.status(Response.Status.SEE_OTHER)
                .header(HttpHeaders.LOCATION, PAGE_OF_APP + fragment)
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .build();
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** The success page, with the session cookies that the web app needs for an access token. */
    private static Response done(PageTexts texts, Response signedIn) {
        String html =
                new PageHtml(texts)
                        .notice(texts.get("done.title"), texts.get(TEXT_KEY_PREFIX + ".done"));
        return Response.fromResponse(PageResponses.of(200, html))
                .cookie(signedIn.getCookies().values().toArray(NewCookie[]::new))
                .build();
    }

    private static Response refused(int status, PageTexts texts, String why) {
        return PageResponses.of(
                status, new PageHtml(texts).notice(texts.get(TEXT_KEY_PREFIX + ".refused"), why));
    }
}
