package com.rechain.dao.perf.check;

import java.util.ArrayList;
import java.util.List;

/** The result of a check: how many items it checked, and examples of the wrong ones. */
final class CheckResult {
    private static final int MAX_EXAMPLES = 5;

    private final String claim;
    private final List<String> examples = new ArrayList<>();
    private long checkedCount;
    private long failureCount;

    CheckResult(String claim) {
        this.claim = claim;
    }

    void countChecked(long count) {
        checkedCount += count;
    }

    /** Counts a wrong item; only the first few are kept as examples. */
    void addFailure(String example) {
        failureCount++;
        if (examples.size() < MAX_EXAMPLES) {
            examples.add(example);
        }
    }

    void checkEqual(Object what, Object expected, Object actual) {
        checkedCount++;
        if (!expected.equals(actual)) {
            addFailure("%s: %s, not %s".formatted(what, actual, expected));
        }
    }

    boolean holds() {
        return failureCount == 0;
    }

    String line() {
        return holds()
                ? "  holds   %,12d  %s".formatted(checkedCount, claim)
                : "  BROKEN  %,12d  %s: %,d wrong, such as %s"
                        .formatted(checkedCount, claim, failureCount, String.join("; ", examples));
    }
}
