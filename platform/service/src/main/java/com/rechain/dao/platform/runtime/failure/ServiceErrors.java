package com.rechain.dao.platform.runtime.failure;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.ServerErrorException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;

/** Turns error responses of other services into exceptions. */
public final class ServiceErrors {
    private ServiceErrors() {}

    /** The exception for a status: clients retry server errors, and a 404 is a valid answer. */
    public static RuntimeException exception(Response response) {
        if (response.getStatus() == Response.Status.NOT_FOUND.getStatusCode()) {
            return new NotFoundException(response);
        }
        return response.getStatusInfo().getFamily() == Response.Status.Family.SERVER_ERROR
                ? new ServerErrorException(response)
                : new WebApplicationException(response);
    }
}
