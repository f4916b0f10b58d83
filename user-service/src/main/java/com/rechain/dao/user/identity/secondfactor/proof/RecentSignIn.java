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
 * Makes sure that a change of the ways to sign in comes from the holder of the account, and not
 * from a person who has found their browser open.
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
     * Whether the caller may change their ways to sign in now. Wallets are {@linkplain
     * WalletAccounts#refuse refused}.
     */
    public boolean isGivenBy(Caller caller) {
        WalletAccounts.refuse(caller);
        return isRecent(caller);
    }

    /** Whether the caller has signed in, or entered the password again, in the last ten minutes. */
    public boolean isRecent(Caller caller) {
        return sessions.isProvedSince(
                caller.userId(), caller.sessionId(), clock.instant().minus(RECENT));
    }

    /** The response to a caller who has to do it now. */
    public static Response missing() {
        return ProblemResponses.of(
                UserProblem.RECENT_SIGN_IN_REQUIRED.with(
                        "Enter your password again (POST /api/v1/auth/confirm-password), or sign in again. Then you"
                                + " have ten minutes."));
    }
}
