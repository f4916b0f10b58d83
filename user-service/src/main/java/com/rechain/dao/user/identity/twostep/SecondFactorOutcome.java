package com.rechain.dao.user.identity.twostep;

import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.session.OpenedSession;
import java.time.Duration;

/** The result of submitting a second factor. */
sealed interface SecondFactorOutcome {
    record SignedIn(OpenedSession session, AccountView account) implements SecondFactorOutcome {}

    /** The ticket from the password step is used or expired, or the password has changed. */
    record Expired() implements SecondFactorOutcome {}

    /** The code or passkey is wrong, or was used before. */
    record Refused() implements SecondFactorOutcome {}

    record Throttled(Duration delay) implements SecondFactorOutcome {}
}
