package com.rechain.dao.perf.check.reconcile;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the differences between the writes of a load test and the stored data. Counts all of
 * them, but lists only the first ones.
 */
final class Mismatches {
    private static final int MAX_LISTED = 50;

    private final Map<String, Long> checked = new TreeMap<>();
    private final List<String> mismatches = new ArrayList<>();
    private long mismatchCount;

    void countChecked(String what, long amount) {
        checked.merge(what, amount, Long::sum);
    }

    /** Records a mismatch if {@code holds} is false. */
    void require(boolean holds, String sentence, @Nullable Object... values) {
        if (!holds) {
            mismatchCount++;
            if (mismatches.size() < MAX_LISTED) {
                mismatches.add(sentence.formatted(values));
            }
        }
    }

    Reconciliation reconciliation() {
        return new Reconciliation(checked, mismatches, mismatchCount);
    }
}
