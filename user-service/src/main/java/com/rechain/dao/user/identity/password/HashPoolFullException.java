package com.rechain.dao.user.identity.password;

/**
 * Too many passwords are waiting to be hashed. Nothing was done, and the caller can try again
 * later.
 */
public final class HashPoolFullException extends RuntimeException {
    HashPoolFullException() {
        // Without stack trace and suppressed exceptions: in a flood they would cost too much.
        super("the hash pool is full", null, false, false);
    }
}
