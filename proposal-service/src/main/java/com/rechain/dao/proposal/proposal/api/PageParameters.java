package com.rechain.dao.proposal.proposal.api;

import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the query parameters of lists. The framework itself would respond with 404 to a {@code
 * limit} that is not a number.
 */
public final class PageParameters {
    private PageParameters() {}

    /**
     * The requested page size.
     *
     * @throws ProblemException {@code malformed-request} if it is not a number from 1 to 100
     */
    public static int limit(@Nullable String requested) {
        try {
            return PageLimit.of(requested == null ? null : Integer.valueOf(requested));
        } catch (NumberFormatException _) {
            throw new ProblemException(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("`limit`: it is not a whole number. Send a number from 1 to 100.")
                            .because(
                                    "limit", "number", "It must be a whole number from 1 to 100."));
        }
    }

    /** The problem of a request whose cursor belongs to another list. */
    public static ProblemException foreignCursor() {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with(
                                "`cursor`: it does not belong to this list. Send the nextCursor of the previous page, or none.")
                        .because(
                                "cursor",
                                "form",
                                "Send the nextCursor of the previous page, or none."));
    }
}
