package com.rechain.dao.platform.runtime.failure;

import jakarta.ws.rs.ProcessingException;
import org.eclipse.microprofile.faulttolerance.exceptions.FaultToleranceException;
import org.jboss.resteasy.reactive.ResteasyReactiveClientProblem;

/**
 * Recognises exceptions that come from a failed call to another service, and not from a bug of
 * ours.
 */
public final class RemoteFailure {

    private RemoteFailure() {}

    /**
     * Whether {@code failure} was caused by another service that is down, slow, cut off by a
     * circuit breaker, or returns an unexpected answer.
     */
    public static boolean isCauseOf(Throwable failure) {
        for (Throwable cause : Causes.of(failure)) {
            if (cause instanceof ProcessingException
                    || cause instanceof FaultToleranceException
                    || cause instanceof ResteasyReactiveClientProblem) {
                return true;
            }
        }
        return false;
    }
}
