package com.rechain.dao.devstack.launch;

/**
 * A failure that is reported to the user as a sentence, and maybe the end of a log, without a stack
 * trace.
 */
public class LaunchException extends RuntimeException {
    public LaunchException(String sentence) {
        super(sentence);
    }

    public LaunchException(String sentence, Throwable cause) {
        super(sentence, cause);
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
