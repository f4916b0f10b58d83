package com.rechain.dao.proposal.proposal.api;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import jakarta.ws.rs.core.Response;

/** Handles the required {@code spaceId} field or parameter of a request. */
public final class RequiredSpace {
    private RequiredSpace() {}

    public static Response missing() {
        return ProblemResponses.of(
                PlatformProblem.MALFORMED_REQUEST
                        .with("`spaceId`: missing. Send the id of a space.")
                        .because("spaceId", "required", "It is missing."));
    }
}
