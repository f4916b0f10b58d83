package com.rechain.dao.tally.verify;

/** The verifier cannot do its work. The message tells the user why. */
final class CannotVerifyException extends Exception {
    private static final long serialVersionUID = 1L;

    CannotVerifyException(String message) {
        super(message);
    }
}
