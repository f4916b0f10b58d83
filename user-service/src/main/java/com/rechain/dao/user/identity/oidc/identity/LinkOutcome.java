package com.rechain.dao.user.identity.oidc.identity;

import com.rechain.dao.platform.problem.Problem;
import java.time.Duration;

/** The result of linking an OpenID Connect identity to an account. */
public sealed interface LinkOutcome {
    /** The identity is linked to the account, by this request or an earlier one. */
    record Linked(IdentityView identity) implements LinkOutcome {}

    record WrongPassword() implements LinkOutcome {}

    record Throttled(Duration delay) implements LinkOutcome {}

    /** The provider has not proved the identity, for the reason in {@code problem}. */
    record Unproved(Problem problem) implements LinkOutcome {}

    record BelongsToAnother() implements LinkOutcome {}

    record TooMany(int most) implements LinkOutcome {}
}
