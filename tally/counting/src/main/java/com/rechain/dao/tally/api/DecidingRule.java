package com.rechain.dao.tally.api;

/**
 * The rule that decided a vote. For example, {@link #OBJECTION} means that enough weight was
 * against, {@link #LEAD} that one option beat all others, {@link #DRAW} that lots broke a tie, and
 * {@link #DEFAULT_OPTION} that "none of the others" won.
 */
public final class DecidingRule extends Term {
    public static final DecidingRule SURVEY = of("SURVEY");
    public static final DecidingRule QUORUM = of("QUORUM");
    public static final DecidingRule OBJECTION = of("OBJECTION");
    public static final DecidingRule NO_OBJECTION = of("NO_OBJECTION");
    public static final DecidingRule VETO = of("VETO");
    public static final DecidingRule TIE = of("TIE");
    public static final DecidingRule DRAW = of("DRAW");
    public static final DecidingRule NO_SUPPORT = of("NO_SUPPORT");
    public static final DecidingRule APPROVAL = of("APPROVAL");
    public static final DecidingRule MINIMUM_APPROVAL = of("MINIMUM_APPROVAL");
    public static final DecidingRule DEFAULT_OPTION = of("DEFAULT_OPTION");
    public static final DecidingRule LEAD = of("LEAD");
    public static final DecidingRule SEATS = of("SEATS");
    public static final DecidingRule BUDGET = of("BUDGET");

    private DecidingRule(String code) {
        super(code);
    }

    public static DecidingRule of(String code) {
        return new DecidingRule(code);
    }
}
