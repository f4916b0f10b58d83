package com.rechain.dao.perf.compare;

/** Whether the candidate is better than the base, with the exit code for that answer. */
public enum Improvement {
    IMPROVED("better", 0),
    WORSE("worse", 1),
    CANNOT_TELL("cannot tell", 3);

    private final String text;
    private final int exitCode;

    Improvement(String text, int exitCode) {
        this.text = text;
        this.exitCode = exitCode;
    }

    public String text() {
        return text;
    }

    public int exitCode() {
        return exitCode;
    }
}
