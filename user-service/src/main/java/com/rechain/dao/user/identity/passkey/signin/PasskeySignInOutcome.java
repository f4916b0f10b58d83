package com.rechain.dao.user.identity.passkey.signin;

import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.session.OpenedSession;

/** The result of signing in with a passkey. */
sealed interface PasskeySignInOutcome {
    record SignedIn(OpenedSession session, AccountView account) implements PasskeySignInOutcome {}

    /** The passkey is unknown, or has not signed a valid challenge. The response hides which. */
    record Refused() implements PasskeySignInOutcome {}

    /** The passkey was right, but the account is suspended. */
    record Suspended() implements PasskeySignInOutcome {}
}
