package com.rechain.dao.tally.api;

/**
 * The quantity that a quorum counts, or the total of which a majority is a share. Measures are
 * weights, except for three numbers of voters: {@link #TURNOUT} (cast a ballot), {@link
 * #PRESENT_OR_REPRESENTED} (cast a ballot, or a delegate did) and {@link #PRESENT} (attend a
 * meeting in person or by proxy). {@link #FOR_AGAINST} and {@link #FOR_ABSTAIN} are sums.
 */
public final class Measure extends Term {
    public static final Measure CAST = of("CAST");
    public static final Measure FOR = of("FOR");
    public static final Measure FOR_ABSTAIN = of("FOR_ABSTAIN");
    public static final Measure FOR_AGAINST = of("FOR_AGAINST");
    public static final Measure AGAINST = of("AGAINST");
    public static final Measure ELIGIBLE = of("ELIGIBLE");
    public static final Measure TURNOUT = of("TURNOUT");
    public static final Measure PRESENT_OR_REPRESENTED = of("PRESENT_OR_REPRESENTED");
    public static final Measure PRESENT = of("PRESENT");
    public static final Measure PRESENT_WEIGHT = of("PRESENT_WEIGHT");

    private Measure(String code) {
        super(code);
    }

    public static Measure of(String code) {
        return new Measure(code);
    }
}
