package com.rechain.dao.user.shared.web;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.runtime.json.TimeText;
import java.time.Instant;

/** Parses the times in requests. */
public final class Instants {
    private Instants() {}

    /**
     * The RFC 3339 time in the parameter {@code name}, in whole microseconds as times are stored.
     *
     * @throws ProblemException {@code malformed-request} if it is not a time
     */
    public static Instant parse(String name, String text) {
        return TimeText.read(text).orElseThrow(() -> unreadable(name, TimeText.explain(text)));
    }

    private static ProblemException unreadable(String name, String why) {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with(name + ": " + why)
                        .because(name, "time", why));
    }
}
