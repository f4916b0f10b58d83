package com.rechain.dao.platform.runtime.failure;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.ServerErrorException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import org.jboss.resteasy.reactive.ResteasyReactiveClientProblem;

/**
 * Turns error responses of other services into exceptions. Except for a 404, they are a {@link
 * RemoteFailure}: JAX-RS would otherwise pass the remote response on to our caller.
 */
public final class ServiceErrors {
    private ServiceErrors() {}

    /** The exception for a status: clients retry server errors, and a 404 is a valid answer. */
    public static RuntimeException exception(Response response) {
        if (response.getStatus() == Response.Status.NOT_FOUND.getStatusCode()) {
            return new NotFoundException(response);
        }
        return response.getStatusInfo().getFamily() == Response.Status.Family.SERVER_ERROR
                ? new RemoteServerError(response)
                : new RemoteRefusal(response);
    }

    private static final class RemoteServerError extends ServerErrorException
            implements ResteasyReactiveClientProblem {
        RemoteServerError(Response response) {
            super(response);
        }
    }

    private static final class RemoteRefusal extends WebApplicationException
            implements ResteasyReactiveClientProblem {
        RemoteRefusal(Response response) {
            super(response);
        }
    }
}
