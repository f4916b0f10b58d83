package com.rechain.dao.tally.api;

/** A voting system, which defines the form of a ballot and how ballots are counted. */
public final class VoteSystem extends Term {
    public static final VoteSystem BASIC = of("basic");
    public static final VoteSystem OPTIMISTIC = of("optimistic");
    public static final VoteSystem SINGLE_CHOICE = of("single-choice");
    public static final VoteSystem APPROVAL = of("approval");
    public static final VoteSystem WEIGHTED = of("weighted");
    public static final VoteSystem QUADRATIC = of("quadratic");
    public static final VoteSystem SCORE = of("score");
    public static final VoteSystem BORDA = of("borda");
    public static final VoteSystem RANKED_CHOICE = of("ranked-choice");
    public static final VoteSystem STV = of("stv");
    public static final VoteSystem COPELAND = of("copeland");
    public static final VoteSystem SCHULZE = of("schulze");
    public static final VoteSystem BUDGET = of("budget");

    private VoteSystem(String code) {
        super(code);
    }

    public static VoteSystem of(String code) {
        return new VoteSystem(code);
    }
}
