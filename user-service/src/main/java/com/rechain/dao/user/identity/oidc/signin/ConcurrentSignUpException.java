package com.rechain.dao.user.identity.oidc.signin;

/**
 * Another request has taken the handle of a new account, or created an account for the same person.
 * Rolls the transaction back, after which a second attempt succeeds.
 */
final class ConcurrentSignUpException extends RuntimeException {
    ConcurrentSignUpException() {
        super("taken by another request", null, false, false);
    }
}
