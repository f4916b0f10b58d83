package com.rechain.dao.user.identity.secondfactor.proof;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.user.identity.account.WalletAccounts;
import com.rechain.dao.user.identity.session.SessionService;
import com.rechain.dao.user.shared.web.UserProblem;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.time.Duration;

/**
 * Requires a recent sign-in before sign-in methods change, so that a person at an unattended
 * browser cannot change them.
 */
@ApplicationScoped
public class RecentSignIn {
    private static final Duration RECENT = Duration.ofMinutes(10);

    private final SessionService sessions;
    private final Clock clock;

    RecentSignIn(SessionService sessions, Clock clock) {
        this.sessions = sessions;
        this.clock = clock;
    }

    /**
     * Whether the caller may change their sign-in methods now. Throws for wallet accounts; see
     * {@link WalletAccounts#refuseWalletCaller}.
     */
    public boolean mayChangeSignInMethods(Caller caller) {
        WalletAccounts.refuseWalletCaller(caller);
        return isRecent(caller);
    }

    /** Whether the caller has signed in, or entered the password again, in the last ten minutes. */
    public boolean isRecent(Caller caller) {
        return sessions.isAuthenticatedSince(
                caller.userId(), caller.sessionId(), clock.instant().minus(RECENT));
    }

    /** The response to a caller who must sign in or enter the password again. */
    public static Response signInRequiredResponse() {
        return ProblemResponses.of(
                UserProblem.RECENT_SIGN_IN_REQUIRED.with(
                        "Enter your password again (POST /api/v1/auth/confirm-password), or sign in again. Then you"
                                + " have ten minutes."));
    }
}
