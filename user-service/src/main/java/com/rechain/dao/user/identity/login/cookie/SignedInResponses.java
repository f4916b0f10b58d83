package com.rechain.dao.user.identity.login.cookie;

import com.rechain.dao.platform.storage.replica.freshness.OwnWrites;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.identity.token.AccessTokens;
import com.rechain.dao.user.shared.web.Client;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;

/** Builds the response that carries both tokens of a session. */
@ApplicationScoped
public class SignedInResponses {
    private final AccessTokens tokens;
    private final RefreshCookie cookie;
    private final KnownDevices devices;
    private final OwnWrites writes;

    SignedInResponses(
            AccessTokens tokens, RefreshCookie cookie, KnownDevices devices, OwnWrites writes) {
        this.tokens = tokens;
        this.cookie = cookie;
        this.devices = devices;
        this.writes = writes;
    }

    /**
     * The response to a sign-in that is complete. It marks the device as known. Only routes below
     * {@code /api/v1/auth/login} get this mark from browsers.
     */
    public Response afterSignIn(
            OpenedSession session, AccountView account, Client client, HttpHeaders headers) {
        return of(session, account, devices.signedIn(account, client, headers));
    }

    public Response of(OpenedSession session, AccountView account, NewCookie... others) {
        // The replica may not have a new account yet, so its holder reads from the primary for now.
        writes.note(account.id());
        return withTokens(session, account, others);
    }

    /** The same for a session that began earlier. */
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
