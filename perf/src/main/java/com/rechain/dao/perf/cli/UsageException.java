package com.rechain.dao.perf.cli;

/** A command was called with a wrong argument. The message is one sentence for the user. */
public class UsageException extends RuntimeException {
    public UsageException(String message) {
        super(message);
    }

    UsageException(String message, Throwable cause) {
        super(message, cause);
    }
}
