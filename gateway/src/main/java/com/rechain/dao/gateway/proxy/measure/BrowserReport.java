package com.rechain.dao.gateway.proxy.measure;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The timings and script errors that a browser reports; see {@code contracts/openapi/gateway.yaml}.
 * The constructors throw an {@link IllegalArgumentException} with a message for the caller if a
 * value is missing or out of its range.
 */
record BrowserReport(List<View> views, List<ApiCall> calls, List<ScriptError> errors) {
    private static final int MAX_VIEWS = 50;
    private static final int MAX_CALLS = 50;
    private static final int MAX_ERRORS = 10;
    private static final int LONGEST_NAME = 200;
    private static final int MAX_MILLIS = 60_000;
    private static final int MAX_SHIFT = 100;
    private static final int MAX_POSITION = 10_000_000;
    private static final Pattern FILE = Pattern.compile("[\\w.-]{1,100}");

    BrowserReport {
        views = requireAtMost("views", views, MAX_VIEWS);
        calls = requireAtMost("calls", calls, MAX_CALLS);
        errors = requireAtMost("errors", errors, MAX_ERRORS);
    }

    /**
     * One page view.
     *
     * @param page the page's path template, as the browser reports it
     * @param largestPaint in milliseconds
     * @param interactionDelay in milliseconds
     */
    record View(
            String page,
            @Nullable Integer largestPaint,
            @Nullable Integer interactionDelay,
            @Nullable Double layoutShift) {
        View {
            checkName("views.page", page);
            checkRange("views.largestPaint", largestPaint, MAX_MILLIS);
            checkRange("views.interactionDelay", interactionDelay, MAX_MILLIS);
            checkRange("views.layoutShift", layoutShift, MAX_SHIFT);
        }
    }

    /** The outcome of a request to the API. */
    enum Outcome {
        /** A response arrived, including one that refuses the request. */
        ANSWERED,
        /** A response reported a failure of the platform. */
        FAILED,
        /** No response arrived. */
        LOST
    }

    /**
     * A request to the API.
     *
     * @param path the template of its path, as the contracts name it
     */
    record ApiCall(String path, Outcome outcome, Integer millis) {
        ApiCall {
            checkName("calls.path", path);
            check(outcome != null, "`calls.outcome`: missing.");
            check(millis != null, "`calls.millis`: missing.");
            checkRange("calls.millis", millis, MAX_MILLIS);
        }
    }

    /**
     * An error in a script of the app.
     *
     * @param page the path template of the page where it occurred
     * @param kind the name of the error's type
     */
    record ScriptError(String page, String kind, String file, int line, int column) {
        ScriptError {
            checkName("errors.page", page);
            checkName("errors.kind", kind);
            check(
                    file != null && FILE.matcher(file).matches(),
                    "`errors.file`: expected the name of a file, such as main-K3TZQ6AB.js.");
            checkRange("errors.line", line, MAX_POSITION);
            checkRange("errors.column", column, MAX_POSITION);
        }
    }

    // Checks a list's size. Jackson passes null for missing values, despite the types.
    private static <T> List<T> requireAtMost(String name, @Nullable List<T> all, int max) {
        if (all == null) {
            return List.of();
        }
        check(all.size() <= max, "`%s`: expected at most %d.".formatted(name, max));
        check(all.stream().noneMatch(one -> one == null), "`%s`: has a null.".formatted(name));
        return List.copyOf(all);
    }

    private static void checkName(String field, @Nullable String name) {
        check(
                name != null && name.length() <= LONGEST_NAME,
                "`%s`: expected a text of at most %d characters.".formatted(field, LONGEST_NAME));
    }

    private static void checkRange(String field, @Nullable Number value, int max) {
        // Written this way so that NaN is out of range.
        boolean isInRange = value == null || value.doubleValue() >= 0 && value.doubleValue() <= max;
        check(isInRange, "`%s`: expected 0 to %d.".formatted(field, max));
    }

    private static void check(boolean isRight, String message) {
        if (!isRight) {
            throw new IllegalArgumentException(message);
        }
    }
}
