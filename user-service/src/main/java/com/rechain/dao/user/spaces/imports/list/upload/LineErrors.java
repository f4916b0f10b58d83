package com.rechain.dao.user.spaces.imports.list.upload;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the errors in the lines of a list, in the order of the lines. The response names the
 * first 100 of them.
 */
public final class LineErrors {
    private static final int MAX_LISTED = 100;

    private final List<FieldError> errors = new ArrayList<>();
    private String lastPlace = "";
    private long badLines;

    /**
     * Adds an error.
     *
     * @param place a unit and its number, such as {@code line 17}
     */
    public void add(String place, String rule, String message) {
        if (!place.equals(lastPlace)) {
            lastPlace = place;
            badLines++;
        }
        if (errors.size() < MAX_LISTED) {
            errors.add(new FieldError(place, rule, message));
        }
    }

    public boolean isEmpty() {
        return errors.isEmpty();
    }

    /**
     * The problem for a list that has errors.
     *
     * @param consequence what has not happened because of them, such as {@code Nothing was
     *     imported}
     */
    public Problem problem(String consequence) {
        FieldError first = errors.getFirst();
        String unit = first.field().substring(0, first.field().indexOf(' '));
        String lines = badLines + " " + unit + (badLines == 1 ? "" : "s");
        String detail =
                "%s: %s cannot be used. The first: %s %s."
                        .formatted(consequence, lines, first.field(), first.message());
        return PlatformProblem.MALFORMED_REQUEST.with(detail).because(errors);
    }
}
