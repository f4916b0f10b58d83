package com.rechain.dao.user.identity.login;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import java.util.Optional;

/** Decides whether a sign-in needs more than the password. */
public interface SecondFactorChallenges {
    /**
     * The response that asks for a second factor after a correct password; empty if the password is
     * enough for this account.
     */
    Optional<Problem> challengeFor(AccountView account);
}
