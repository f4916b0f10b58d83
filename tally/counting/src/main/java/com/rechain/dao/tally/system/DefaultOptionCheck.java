package com.rechain.dao.tally.system;

import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.DefaultOption;
import com.rechain.dao.tally.rules.OptionQuorum;
import com.rechain.dao.tally.rules.Ratio;
import com.rechain.dao.tally.rules.Rules;
import java.math.BigInteger;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares every option with the default option before the winner is determined, as the Debian
 * Constitution does (A.5 2 and 3). An option is dropped if too little weight prefers it to the
 * default option, or if it lacks the required majority over it.
 */
final class DefaultOptionCheck {

    private DefaultOptionCheck() {}

    /**
     * The options that are dropped, counted from 1, each with the reason. None if the rules do not
     * require this comparison.
     */
    static SortedMap<Integer, Trace.Drop> dropped(
            PairSums pairs, Rules rules, Eligibility eligible) {
        SortedMap<Integer, Trace.Drop> dropped = new TreeMap<>();
        DefaultOption noneOfTheOthers = rules.provisions().defaultOption();
        if (noneOfTheOthers == null || !noneOfTheOthers.isHurdle()) {
            return dropped;
        }
        int defaultNumber = noneOfTheOthers.among(pairs.options());
        for (int option = 1; option <= pairs.options(); option++) {
            BigInteger forOption = pairs.preferring(option - 1, defaultNumber - 1);
            BigInteger forDefault = pairs.preferring(defaultNumber - 1, option - 1);
            OptionQuorum quorum = noneOfTheOthers.quorum();
            if (option != defaultNumber
                    && quorum != null
                    && !quorum.isMetBy(forOption, eligible.weight())) {
                dropped.put(option, Trace.Drop.QUORUM);
            } else if (option != defaultNumber
                    && !defeats(forOption, forDefault, noneOfTheOthers.majorityOf(option))) {
                dropped.put(option, Trace.Drop.MAJORITY);
            }
        }
        return dropped;
    }

    private static boolean defeats(BigInteger forOption, BigInteger forDefault, Ratio majority) {
        return forOption
                        .multiply(majority.denominator())
                        .compareTo(forDefault.multiply(majority.numerator()))
                > 0;
    }
}
