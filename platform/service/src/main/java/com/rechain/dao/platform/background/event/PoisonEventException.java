package com.rechain.dao.platform.background.event;

/**
 * Thrown for an event that can never be applied, however often it is retried. It goes to the dead
 * letters.
 */
public class PoisonEventException extends RuntimeException {
    public PoisonEventException(String reason) {
        super(reason);
    }

    public PoisonEventException(String reason, Throwable cause) {
        super(reason, cause);
    }
}
