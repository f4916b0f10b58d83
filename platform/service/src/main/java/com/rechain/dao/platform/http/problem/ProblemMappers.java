package com.rechain.dao.platform.http.problem;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.runtime.failure.Causes;
import com.rechain.dao.platform.runtime.failure.RemoteFailure;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.runtime.failure.Unavailability;
import com.rechain.dao.platform.runtime.measure.TimeoutMetrics;
import com.rechain.dao.platform.security.TokenFlaw;
import io.quarkus.security.AuthenticationFailedException;
import io.quarkus.security.ForbiddenException;
import io.quarkus.security.UnauthorizedException;
import jakarta.persistence.OptimisticLockException;
import jakarta.validation.ConstraintViolationException;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.NotAllowedException;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.CharConversionException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Maps every exception in JAX-RS to an RFC 9457 response, without leaking internals. */
public class ProblemMappers {
    private static final Logger LOG = Logger.getLogger(ProblemMappers.class);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final TimeoutMetrics timeouts;
    private final CurrentCaller caller;
    private final AllowedMethods methods;

    ProblemMappers(TimeoutMetrics timeouts, CurrentCaller caller, AllowedMethods methods) {
        this.timeouts = timeouts;
        this.caller = caller;
        this.methods = methods;
    }

    @ServerExceptionMapper
    Response problem(ProblemException e) {
        timeouts.count(e);
        return ProblemResponses.of(e.problem());
    }

    // MismatchedInputException is listed because Quarkus has its own mapper for it, which would
    // show our class names.
    @ServerExceptionMapper({JsonProcessingException.class, MismatchedInputException.class})
    Response unreadableJson(JsonProcessingException e) {
        return ProblemResponses.of(JsonProblems.of(e));
    }

    @ServerExceptionMapper
    Response unreadableText(CharConversionException e) {
        return ProblemResponses.of(
                PlatformProblem.MALFORMED_REQUEST.with("The body is not valid UTF-8."));
    }

    @ServerExceptionMapper
    Response brokenConstraint(ConstraintViolationException e) {
        return ProblemResponses.of(ConstraintProblems.of(e));
    }

    @ServerExceptionMapper({UnauthorizedException.class, AuthenticationFailedException.class})
    Response unauthenticated(SecurityException e) {
        if (e.getCause() instanceof ProblemException cause) {
            return ProblemResponses.of(cause.problem());
        }
        return ProblemResponses.of(
                PlatformProblem.UNAUTHENTICATED.with(
                        caller.tokenFlaw()
                                .map(TokenFlaw::text)
                                .orElse("Sign in and send the access token.")));
    }

    @ServerExceptionMapper
    Response forbidden(ForbiddenException e) {
        return ProblemResponses.of(
                PlatformProblem.FORBIDDEN.with("Your role does not allow this."));
    }

    // Quarkus can report 404 when only the method is wrong. This turns it into a 405.
    @ServerExceptionMapper({NotFoundException.class, NotAllowedException.class})
    Response noRoute(ClientErrorException e, ContainerRequestContext request) {
        Set<String> supported = methods.at(request.getUriInfo().getPath());
        if (supported.isEmpty() || supported.contains(request.getMethod())) {
            return byStatus(e);
        }
        String allowed = String.join(", ", supported);
        Problem problem =
                PlatformProblem.METHOD_NOT_ALLOWED.with("Supported methods: " + allowed + ".");
        return Response.fromResponse(ProblemResponses.of(problem))
                .header(HttpHeaders.ALLOW, allowed)
                .build();
    }

    @ServerExceptionMapper
    Response byStatus(WebApplicationException e) {
        if (e.getCause() instanceof JsonProcessingException unreadable) {
            return unreadableJson(unreadable);
        }
        if (e.getCause() instanceof ProblemException cause) {
            return problem(cause);
        }
        return StatusProblems.answer(e).orElseGet(() -> unexpected(e));
    }

    @ServerExceptionMapper
    Response unexpected(Throwable e) {
        Optional<Problem> known = known(e);
        if (known.isPresent()) {
            return ProblemResponses.of(known.get());
        }
        if (Unavailability.isCauseOf(e) || RemoteFailure.isCauseOf(e)) {
            timeouts.count(e);
            LOG.logf(
                    RetryLog.levelOfOutage(),
                    "A database or service is unavailable; answering 503: %s",
                    e.toString());
            return ProblemResponses.of(
                    PlatformProblem.UNAVAILABLE
                            .with(
                                    "The database or another service could not complete the request."
                                            + " Nothing was stored unless you received a confirmation.")
                            .retryAfter(RETRY_AFTER));
        }
        LOG.error("Unexpected exception; answering 500", e);
        return ProblemResponses.of(
                PlatformProblem.INTERNAL_ERROR.with(
                        "The cause is in the server's log, under this trace id."));
    }

    /** Finds the problem in an exception that a transaction or an interceptor has wrapped. */
    private static Optional<Problem> known(Throwable e) {
        for (Throwable cause : Causes.of(e)) {
            if (cause instanceof ProblemException wrapped) {
                return Optional.of(wrapped.problem());
            }
            if (cause instanceof OptimisticLockException) {
                return Optional.of(
                        PlatformProblem.PRECONDITION_FAILED.with(
                                "Another request changed it first. Read it again, and repeat your change."));
            }
        }
        return Optional.empty();
    }
}
