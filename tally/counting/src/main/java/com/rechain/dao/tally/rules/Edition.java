package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.Coded;

/**
 * The version of the counting rules. It is part of the frozen rules, so a vote is always counted as
 * it was announced.
 */
public enum Edition implements Coded {
    /**
     * Rules without an edition. The order of the options is the last tie-break, and the result does
     * not report it.
     */
    FIRST("1"),
    /**
     * If the order of the list breaks a tie, the result says so. A tie in the final round stays a
     * tie.
     */
    SECOND("2");

    /** The edition of new votes. */
    public static final Edition CURRENT = SECOND;

    private final String code;

    Edition(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }

    /** Whether the editions count differently with this system and tie rule. */
    static boolean matters(SystemName system, TieRule ties) {
        return switch (system) {
            case RANKED_CHOICE, STV, BUDGET -> true;
            case BASIC -> ties == TieRule.SEEDED_DRAW;
            case OPTIMISTIC,
                    SINGLE_CHOICE,
                    APPROVAL,
                    WEIGHTED,
                    QUADRATIC,
                    SCORE,
                    BORDA,
                    COPELAND,
                    SCHULZE ->
                    false;
        };
    }
}
