package com.rechain.dao.perf.peer;

/** A program that the measurement needs is not installed; the message says how to install it. */
public final class MissingToolException extends Exception {
    private final String sentence;

    MissingToolException(String sentence) {
        super(sentence);
        this.sentence = sentence;
    }

    public String reason() {
        return sentence;
    }
}
