package com.rechain.dao.user.identity.oidc.signin;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.session.OpenedSession;

/** The result of an attempt to sign in with the OpenID Connect provider. */
public sealed interface ProviderSignInOutcome {
    record SignedIn(OpenedSession session, AccountView account) implements ProviderSignInOutcome {}

    record Refused(Problem problem) implements ProviderSignInOutcome {}
}
