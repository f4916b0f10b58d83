package com.rechain.dao.user.identity.login.cookie;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.session.EndReason;
import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.identity.session.RefreshOutcome;
import com.rechain.dao.user.identity.session.RefreshOutcome.Refreshed;
import com.rechain.dao.user.identity.session.RefreshOutcome.Refused;
import com.rechain.dao.user.identity.session.SessionService;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.SameOrigin;
import com.rechain.dao.user.shared.web.UserProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * Exchanges the refresh cookie for a new access token, and signs people out. Cross-site requests
 * are refused.
 */
@Path("/api/v1/auth")
@Tag(name = "auth")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class SessionTokenResource {
    private final SessionService sessions;
    private final SignedInResponses responses;
    private final RefreshCookie cookie;
    private final CurrentCaller caller;

    SessionTokenResource(
            SessionService sessions,
            SignedInResponses responses,
            RefreshCookie cookie,
            CurrentCaller caller) {
        this.sessions = sessions;
        this.responses = responses;
        this.cookie = cookie;
        this.caller = caller;
    }

    @POST
    @Path("/refresh")
    @Operation(
            operationId = "refreshAccessToken",
            summary = "Get the next access token",
            description =
                    "Exchanges the refresh token of the cookie for the next one. A token can be used once. A second"
                            + " use ends the session, unless the same client sends it right after the first.")
    @Parameter(
            name = SameOrigin.CUSTOM_HEADER,
            in = ParameterIn.HEADER,
            schema = @Schema(implementation = String.class),
            description = "Any value. Clients that send neither Sec-Fetch-Site nor Origin need it.")
    @APIResponseSchema(SignedInView.class)
    @Problems("invalid-refresh-token")
    @Problems("forbidden: the request comes from another site")
    public Response refresh(@Context HttpHeaders headers, @Context HttpServerRequest http) {
        if (!SameOrigin.isSatisfiedBy(http)) {
            return fromAnotherSite();
        }
        RefreshOutcome outcome =
                cookie.read(headers)
                        .map(secret -> sessions.refresh(secret, Client.of(http)))
                        .orElseGet(Refused::new);
        return switch (outcome) {
            case Refreshed(OpenedSession session, AccountView account) ->
                    responses.withTokens(session, account);
            case Refused() -> refused();
        };
    }

    @POST
    @Path("/logout")
    @Operation(
            operationId = "signOut",
            summary = "Sign out",
            description =
                    "Ends the session of the access token, if the token is still valid, and the session of the"
                            + " cookie. Can be repeated.")
    @Parameter(
            name = SameOrigin.CUSTOM_HEADER,
            in = ParameterIn.HEADER,
            schema = @Schema(implementation = String.class),
            description =
                    "Any value. Clients that send neither an access token nor Sec-Fetch-Site nor Origin need it.")
    @APIResponse(responseCode = "204", description = "Signed out")
    @Problems("forbidden: the request comes from another site")
    public Response logout(@Context HttpHeaders headers, @Context HttpServerRequest http) {
        Optional<Caller> me = caller.find();
        if (me.isEmpty() && !SameOrigin.isSatisfiedBy(http)) {
            return fromAnotherSite();
        }
        me.ifPresent(c -> sessions.end(c.userId(), c.sessionId(), EndReason.SIGNED_OUT));
        cookie.read(headers).ifPresent(secret -> sessions.end(secret, EndReason.SIGNED_OUT));
        return Response.noContent().cookie(cookie.deletionCookie()).build();
    }

    @POST
    @Path("/logout-everywhere")
    @Authenticated
    @Operation(
            operationId = "signOutEverywhere",
            summary = "Sign out everywhere",
            description =
                    "Ends all my sessions, also this one, and the links in mails by which I can sign in or vote.")
    @APIResponse(responseCode = "204", description = "Signed out")
    public Response logoutEverywhere() {
        sessions.endAll(caller.require().userId(), null, EndReason.REVOKED_BY_HOLDER);
        return Response.noContent().cookie(cookie.deletionCookie()).build();
    }

    private Response refused() {
        Response problem =
                ProblemResponses.of(
                        UserProblem.INVALID_REFRESH_TOKEN.with(
                                "Your session has ended. Sign in again."));
        return Response.fromResponse(problem).cookie(cookie.deletionCookie()).build();
    }

    private static Response fromAnotherSite() {
        return ProblemResponses.of(
                PlatformProblem.FORBIDDEN.with(
                        "Requests with the refresh cookie must come from our own pages or have the header "
                                + SameOrigin.CUSTOM_HEADER
                                + "."));
    }
}
