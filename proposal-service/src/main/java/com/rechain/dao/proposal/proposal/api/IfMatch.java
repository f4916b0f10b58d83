package com.rechain.dao.proposal.proposal.api;

import com.rechain.dao.platform.cache.response.Encoding;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The {@code If-Match} header of a request (RFC 9110, section 13.1.1). It uses the strong
 * comparison.
 */
public record IfMatch(@Nullable String header) {
    public boolean isMissing() {
        return header == null || header.isBlank();
    }

    /** Whether the request may change something that has the entity tag {@code etag} now. */
    public boolean accepts(String etag) {
        if (header == null || header.isBlank() || header.strip().equals("*")) {
            return true;
        }
        // Our ETags contain no comma, so the list can be split at commas. Strip the encoding from
        // each: a compressed response has its own ETag.
        return Arrays.stream(header.split(",", -1))
                .map(String::strip)
                .map(Encoding::untagged)
                .anyMatch(etag::equals);
    }

    /** The error for a request that expects a version other than the current one. */
    public static Problem stale(String etag) {
        return PlatformProblem.PRECONDITION_FAILED
                .with(
                        "The proposal has changed since you read it. Read it again, and repeat your change.")
                .and("etag", etag);
    }
}
