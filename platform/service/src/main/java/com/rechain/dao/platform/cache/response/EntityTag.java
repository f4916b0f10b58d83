package com.rechain.dao.platform.cache.response;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import java.util.Arrays;

/** The strong entity tag of a resource: its version in quotes (RFC 9110, section 8.8.3). */
public record EntityTag(long version) {
    /** The value of the {@code ETag} header. */
    public String header() {
        return "\"" + version + "\"";
    }

    /** Whether an {@code If-Match} header allows a change of this version. */
    public boolean isNamedBy(String ifMatch) {
        // A client that read the resource compressed has the tag of the compressed representation.
        return ifMatch.strip().equals("*")
                || Arrays.stream(ifMatch.split(",", -1))
                        .anyMatch(tag -> Encoding.untagged(tag.strip()).equals(header()));
    }

    /** The problem for a change without {@code If-Match}. */
    public static Problem missing() {
        return PlatformProblem.PRECONDITION_REQUIRED.with(
                "Send If-Match with the ETag of the version you have read.");
    }

    /** The problem for a change that is based on an older version. */
    public static Problem stale() {
        return PlatformProblem.PRECONDITION_FAILED.with(
                "Your change is based on an older version. Read the current one, and repeat your change.");
    }
}
