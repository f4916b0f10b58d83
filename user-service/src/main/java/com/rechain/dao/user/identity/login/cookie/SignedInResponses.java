package com.rechain.dao.user.identity.login.cookie;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.replica.freshness.CallerWriteTimes;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.identity.session.SignInOutcome;
import com.rechain.dao.user.identity.session.SignInOutcome.Refused;
import com.rechain.dao.user.identity.session.SignInOutcome.SignedIn;
import com.rechain.dao.user.identity.token.AccessTokens;
import com.rechain.dao.user.shared.web.Client;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;

/** Builds the response with a session's access token and refresh cookie. */
@ApplicationScoped
public class SignedInResponses {
    private final AccessTokens tokens;
    private final RefreshCookie cookie;
    private final KnownDevices devices;
    private final CallerWriteTimes writes;

    SignedInResponses(
            AccessTokens tokens,
            RefreshCookie cookie,
            KnownDevices devices,
            CallerWriteTimes writes) {
        this.tokens = tokens;
        this.cookie = cookie;
        this.devices = devices;
        this.writes = writes;
    }

    /** The response to an attempt to sign in: that of {@link #afterSignIn}, or the problem. */
    public Response afterAttempt(SignInOutcome outcome, Client client, HttpHeaders headers) {
        return switch (outcome) {
            case SignedIn(OpenedSession session, AccountView account) ->
                    afterSignIn(session, account, client, headers);
            case Refused(Problem problem) -> ProblemResponses.of(problem);
        };
    }

    /**
     * The response to a completed sign-in. It marks the device as known. Browsers send the device
     * cookie only to routes below {@code /api/v1/auth/login}.
     */
    public Response afterSignIn(
            OpenedSession session, AccountView account, Client client, HttpHeaders headers) {
        return of(session, account, devices.recordSignIn(account, client, headers));
    }

    public Response of(OpenedSession session, AccountView account, NewCookie... others) {
        // The replica may not have a new account yet, so route its reads to the primary for now.
        writes.recordWrite(account.id());
        return withTokens(session, account, others);
    }

    /** Builds the response with a new access token and the refresh cookie. */
    Response withTokens(OpenedSession session, AccountView account, NewCookie... others) {
        String accessToken = tokens.issue(account.id(), account.handle(), session.id());
        return Response.ok(
                        new SignedInView(
                                accessToken, "Bearer", tokens.lifetime().toSeconds(), account))
                .cookie(cookie.of(session))
                .cookie(others)
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .build();
    }
}
