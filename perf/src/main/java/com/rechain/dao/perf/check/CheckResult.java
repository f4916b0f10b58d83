package com.rechain.dao.perf.check;

import java.util.ArrayList;
import java.util.List;

/** The result of a check: how many items it checked, and examples of the wrong ones. */
final class CheckResult {
    private static final int MAX_EXAMPLES = 5;

    private final String claim;
    private final List<String> examples = new ArrayList<>();
    private long looked;
    private long broken;

    CheckResult(String claim) {
        this.claim = claim;
    }

    void countChecked(long count) {
        looked += count;
    }

    /** Counts a wrong item; only the first few are kept as examples. */
    void addFailure(String example) {
        broken++;
        if (examples.size() < MAX_EXAMPLES) {
            examples.add(example);
        }
    }

    void checkEqual(Object what, Object expected, Object actual) {
        looked++;
        if (!expected.equals(actual)) {
            addFailure("%s: %s, not %s".formatted(what, actual, expected));
        }
    }

    boolean holds() {
        return broken == 0;
    }

    String line() {
        return holds()
                ? "  holds   %,12d  %s".formatted(looked, claim)
                : "  BROKEN  %,12d  %s: %,d wrong, such as %s"
                        .formatted(looked, claim, broken, String.join("; ", examples));
    }
}
