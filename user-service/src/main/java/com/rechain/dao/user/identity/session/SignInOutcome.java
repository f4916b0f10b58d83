package com.rechain.dao.user.identity.session;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.lookup.AccountView;

/** The result of an attempt to sign in by mail, passkey, second factor, provider or wallet. */
public sealed interface SignInOutcome {
    record SignedIn(OpenedSession session, AccountView account) implements SignInOutcome {}

    /** No session was started. The problem says why, or asks for a second factor. */
    record Refused(Problem problem) implements SignInOutcome {}
}
