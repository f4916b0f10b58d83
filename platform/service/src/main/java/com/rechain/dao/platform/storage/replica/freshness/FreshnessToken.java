package com.rechain.dao.platform.storage.replica.freshness;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The header {@code Freshness-Token}: for each service that a client has written to, the primary's
 * time after the commit, in microseconds ({@code user-service=1763933333123456}). The format is a
 * dictionary of RFC 9651, except that its integers have 16 digits. A client can send back the
 * headers of several answers as they are.
 */
public final class FreshnessToken {
    public static final String HEADER = "Freshness-Token";

    private static final int MAX_LENGTH = 1024;
    private static final Pattern ENTRY = Pattern.compile("([a-z][a-z0-9_.*-]{0,63})=(\\d{1,16})");

    private FreshnessToken() {}

    /** The token for {@code service}: an answer must include everything up to {@code micros}. */
    public static String of(String service, long micros) {
        return service + "=" + micros;
    }

    /**
     * The instant that {@code headers} require of {@code service}, in microseconds; 0 if they
     * require nothing.
     *
     * @throws ProblemException {@code malformed-request} if a header is malformed
     */
    public static long required(List<String> headers, String service) {
        long required = 0;
        for (String header : headers) {
            required = Math.max(required, required(header, service));
        }
        return required;
    }

    private static long required(String header, String service) {
        if (header.length() > MAX_LENGTH) {
            throw malformed();
        }
        long required = 0;
        for (String entry : header.split(",", -1)) {
            Matcher matcher = ENTRY.matcher(entry.strip());
            if (!matcher.matches()) {
                throw malformed();
            }
            if (matcher.group(1).equals(service)) {
                required = Math.max(required, Long.parseLong(matcher.group(2)));
            }
        }
        return required;
    }

    private static ProblemException malformed() {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with("This freshness token does not come from this API.")
                        .because(
                                HEADER,
                                "form",
                                "send the header from the answer to a write, or leave it out"));
    }
}
