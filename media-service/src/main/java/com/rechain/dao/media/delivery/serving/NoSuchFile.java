package com.rechain.dao.media.delivery.serving;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import jakarta.ws.rs.core.Response;

/** The 404 for every file that cannot be read, whatever the reason. */
final class NoSuchFile {
    private NoSuchFile() {}

    static Response response() {
        return ProblemResponses.of(
                PlatformProblem.NOT_FOUND.with("There is no such file, or you may not read it."));
    }
}
