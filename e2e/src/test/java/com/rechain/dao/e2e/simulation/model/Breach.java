package com.rechain.dao.e2e.simulation.model;

/** The platform has broken a rule. */
public final class Breach extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String subject;

    /**
     * @param subject has no names or numbers, so that it is the same after other steps
     */
    public Breach(Rule rule, String subject, String detail) {
        super("%s.%n%s: %s".formatted(rule.sentence, subject, detail));
        this.subject = subject;
    }

    public boolean isLike(Breach other) {
        return subject.equals(other.subject);
    }
}
