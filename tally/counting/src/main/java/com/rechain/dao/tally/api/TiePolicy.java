package com.rechain.dao.tally.api;

/**
 * What happens in a tie: the proposal fails ({@link #DEFEAT}), the outcome is a tie ({@link
 * #STATUS_QUO}), another vote follows ({@link #RUNOFF}), or lots are drawn from a published seed
 * ({@link #SEEDED_DRAW}).
 */
public final class TiePolicy extends Term {
    public static final TiePolicy DEFEAT = of("DEFEAT");
    public static final TiePolicy STATUS_QUO = of("STATUS_QUO");
    public static final TiePolicy RUNOFF = of("RUNOFF");
    public static final TiePolicy SEEDED_DRAW = of("SEEDED_DRAW");

    private TiePolicy(String code) {
        super(code);
    }

    public static TiePolicy of(String code) {
        return new TiePolicy(code);
    }
}
