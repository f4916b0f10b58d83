package com.rechain.dao.tally.api;

/** How a vote ended. A survey decides nothing, and ends as {@link #SURVEY_DONE}. */
public final class Outcome extends Term {
    public static final Outcome SUCCEEDED = of("SUCCEEDED");
    public static final Outcome DEFEATED = of("DEFEATED");
    public static final Outcome NO_QUORUM = of("NO_QUORUM");
    public static final Outcome TIED = of("TIED");
    public static final Outcome VETOED = of("VETOED");
    public static final Outcome SURVEY_DONE = of("SURVEY_DONE");

    private Outcome(String code) {
        super(code);
    }

    public static Outcome of(String code) {
        return new Outcome(code);
    }
}
