package com.rechain.dao.user.identity.oidc.signin;

/** Another account has confirmed a new user's email address. Rolls the new account back. */
final class AddressTakenException extends RuntimeException {
    AddressTakenException() {
        super("another account has confirmed this address", null, false, false);
    }
}
