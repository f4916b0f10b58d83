package com.rechain.dao.tally.api;

/** Why an election has left a seat empty. */
public final class EmptySeatReason extends Term {
    public static final EmptySeatReason TIE = of("TIE");
    public static final EmptySeatReason SECOND_ROUND = of("SECOND_ROUND");
    public static final EmptySeatReason TOO_FEW_VOTES = of("TOO_FEW_VOTES");
    public static final EmptySeatReason WITHDRAWN = of("WITHDRAWN");
    public static final EmptySeatReason NO_CANDIDATE = of("NO_CANDIDATE");

    private EmptySeatReason(String code) {
        super(code);
    }

    public static EmptySeatReason of(String code) {
        return new EmptySeatReason(code);
    }
}
