package com.rechain.dao.platform.http.paging;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;

/** The number of items on a page: 1 to 100, by default 20. */
public final class PageLimit {
    public static final int DEFAULT = 20;
    public static final int MAXIMUM = 100;

    private PageLimit() {}

    /**
     * The requested limit, or the default if {@code asked} is null.
     *
     * @throws ProblemException {@code malformed-request} if it is out of range
     */
    public static int of(@Nullable Integer asked) {
        if (asked == null) {
            return DEFAULT;
        }
        if (asked < 1 || asked > MAXIMUM) {
            throw new ProblemException(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("The page limit is out of range.")
                            .because("limit", "range", "must be from 1 to " + MAXIMUM));
        }
        return asked;
    }
}
