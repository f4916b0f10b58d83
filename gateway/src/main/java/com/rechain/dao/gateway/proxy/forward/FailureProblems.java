package com.rechain.dao.gateway.proxy.forward;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.proxy.upstream.AttemptResult;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.problem.Problem;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** The problems that a caller gets if no instance has responded. */
final class FailureProblems {
    private static final Duration SOON = Duration.ofSeconds(1);

    private FailureProblems() {}

    /** The problem for the last attempt's {@code result}, or if no attempt was possible. */
    static Problem of(AttemptResult result, Service service) {
        return switch (result) {
            case SLOW ->
                    GatewayProblem.GATEWAY_TIMEOUT.with(
                            service.label() + " did not respond in time.");
            case BROKEN ->
                    GatewayProblem.BAD_GATEWAY.with(
                            service.label() + " closed the connection before it had responded.");
            case ANSWERED, ABANDONED, UNREACHABLE, UNAVAILABLE ->
                    GatewayProblem.UNAVAILABLE
                            .with(service.label() + " cannot be reached.")
                            .retryAfter(SOON);
        };
    }

    /** The problem if all available instances of {@code service} are at their limit. */
    static Problem serviceOverloaded(Service service) {
        return GatewayProblem.OVERLOADED
                .with(service.label() + " is overloaded. Wait as long as Retry-After says.")
                .retryAfter(randomDelay());
    }

    /** The problem if the gateway itself is overloaded. */
    static Problem gatewayOverloaded() {
        return GatewayProblem.OVERLOADED
                .with("The gateway is overloaded. Wait as long as Retry-After says.")
                .retryAfter(randomDelay());
    }

    /** Whether {@code problem} reports an overload. Those are too frequent to log. */
    static boolean isOverload(Problem problem) {
        return problem.code().equals(GatewayProblem.OVERLOADED.code());
    }

    // Random, so that callers that were rejected together do not retry together.
    private static Duration randomDelay() {
        return Duration.ofSeconds(1 + ThreadLocalRandom.current().nextInt(3));
    }
}
