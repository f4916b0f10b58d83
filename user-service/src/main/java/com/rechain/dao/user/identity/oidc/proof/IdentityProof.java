package com.rechain.dao.user.identity.oidc.proof;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.oidc.provider.ProviderClaims;

/** The result of authenticating a user at the OpenID Connect provider. */
public sealed interface IdentityProof {
    record Proved(ProviderClaims claims) implements IdentityProof {}

    /** Nothing is proved, for the reason in {@code problem}. */
    record Unproved(Problem problem) implements IdentityProof {}
}
