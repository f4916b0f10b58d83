package com.rechain.dao.user.identity.login;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.session.OpenedSession;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The result of an attempt to sign in. */
public sealed interface LoginOutcome {
    record SignedIn(OpenedSession session, AccountView account) implements LoginOutcome {}

    /**
     * The password was right, but the account has a second factor.
     *
     * @param next the response that asks the client for the second factor
     */
    record SecondFactorNeeded(Problem next) implements LoginOutcome {}

    /** There is no such account, or the password is wrong. The response hides which. */
    record WrongCredentials() implements LoginOutcome {}

    /**
     * The password was right, but the account is suspended.
     *
     * @param reason null if none was stored
     */
    record Suspended(@Nullable String reason) implements LoginOutcome {}

    record Throttled(Duration delay) implements LoginOutcome {}
}
