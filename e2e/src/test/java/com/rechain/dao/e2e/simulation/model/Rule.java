package com.rechain.dao.e2e.simulation.model;

/** What must hold after each step. */
public enum Rule {
    WEIGHT("Each member's weight counts once, or their page says why not and who has it"),
    AGREEMENT("Every page, list and mail agrees on who can vote, who has, and the outcome"),
    EXPLANATION("An explanation names each rule that decided"),
    ORDER("What the API refuses in one order, it does not reach in another"),
    ADVICE("A refusal has a reason, and its advice works"),
    EDITS("No edit silently overwrites another"),
    ARCHIVE("Every archive verifies");

    final String sentence;

    Rule(String sentence) {
        this.sentence = sentence;
    }

    public void require(boolean holds, String subject, Object detail) {
        if (!holds) {
            throw new Breach(this, subject, detail.toString());
        }
    }

    public void requireSame(String subject, Object shown, Object expected) {
        if (!shown.equals(expected)) {
            throw new Breach(this, subject, "shows " + shown + ", but the model has " + expected);
        }
    }
}
