package com.rechain.dao.user.identity.oidc.identity;

import com.rechain.dao.platform.problem.Problem;
import java.time.Duration;

/** The result of linking an OpenID Connect identity to an account. */
public sealed interface LinkIdentityOutcome {
    /** The identity is linked to the account, by this request or an earlier one. */
    record Linked(IdentityView identity) implements LinkIdentityOutcome {}

    record WrongPassword() implements LinkIdentityOutcome {}

    record Throttled(Duration delay) implements LinkIdentityOutcome {}

    /** The provider has not proved the identity, for the reason in {@code problem}. */
    record Unproved(Problem problem) implements LinkIdentityOutcome {}

    record BelongsToAnother() implements LinkIdentityOutcome {}

    record TooMany(int most) implements LinkIdentityOutcome {}
}
