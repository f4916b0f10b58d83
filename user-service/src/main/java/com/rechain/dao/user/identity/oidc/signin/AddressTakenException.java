package com.rechain.dao.user.identity.oidc.signin;

/** Another account has confirmed a new user's email address. Rolls the new account back. */
final class AddressTakenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    AddressTakenException() {
        super("another account has confirmed this address", null, false, false);
    }
}
