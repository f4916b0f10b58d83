package com.rechain.dao.user.identity.oidc.proof;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.oidc.provider.SignInAttempt;

/** The result of beginning a sign-in at the OpenID Connect provider. */
public sealed interface BeginOutcome {
    /**
     * The user can be redirected to the provider.
     *
     * @param address the provider's sign-in URL
     */
    record Begun(SignInAttempt attempt, String address) implements BeginOutcome {}

    record Refused(Problem problem) implements BeginOutcome {}
}
