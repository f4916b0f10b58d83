package com.rechain.dao.platform.http.problem;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.runtime.failure.RemoteFailure;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Optional;

/** Maps exceptions that have an HTTP status to responses. */
final class StatusProblems {
    private static final MediaType PROBLEM = MediaType.valueOf(Problem.MEDIA_TYPE);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private StatusProblems() {}

    /** The response for the exception; empty if it must be handled as an unexpected failure. */
    static Optional<Response> answer(WebApplicationException e) {
        Response own = e.getResponse();
        if (RemoteFailure.isCauseOf(e)) {
            // The response of another service is not our response to the caller.
            return Optional.empty();
        }
        if (own.getStatus() < 400 || PROBLEM.equals(own.getMediaType())) {
            return Optional.of(own);
        }
        return problem(own.getStatus()).map(ProblemResponses::of);
    }

    private static Optional<Problem> problem(int status) {
        if (status == 503) {
            return Optional.of(
                    PlatformProblem.UNAVAILABLE
                            .with("The service is not available at the moment. Try again soon.")
                            .retryAfter(RETRY_AFTER));
        }
        return status >= 500 ? Optional.empty() : Optional.of(type(status).with(detail(status)));
    }

    private static PlatformProblem type(int status) {
        for (PlatformProblem type : PlatformProblem.values()) {
            // A bare 422 must not be reported as a reused idempotency key.
            if (type.status() == status && type != PlatformProblem.IDEMPOTENCY_KEY_REUSED) {
                return type;
            }
        }
        return PlatformProblem.MALFORMED_REQUEST;
    }

    private static String detail(int status) {
        return switch (status) {
            case 401 -> "Sign in and send the access token.";
            case 403 -> "Your role does not allow this.";
            case 404 -> "There is nothing at this address.";
            case 406 ->
                    "The resource has none of the media types in Accept. Most respond in application/json.";
            case 409 -> "The current state does not allow this.";
            case 413 -> "The body is too large. Send a smaller one.";
            case 415 ->
                    "Set Content-Type to the media type of the body. Most addresses accept application/json.";
            default -> "A parameter or the body is invalid.";
        };
    }
}
