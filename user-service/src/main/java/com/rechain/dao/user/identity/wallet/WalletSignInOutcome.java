package com.rechain.dao.user.identity.wallet;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.session.OpenedSession;

/** The result of a sign-in with a wallet. */
sealed interface WalletSignInOutcome {
    record SignedIn(OpenedSession session, AccountView account) implements WalletSignInOutcome {}

    record Refused(Problem problem) implements WalletSignInOutcome {}
}
