package com.rechain.dao.voting.box.meeting;

import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.ServerErrorException;
import java.util.function.Supplier;

/** Turns a failure of another service into our own 503. JAX-RS would pass its response on. */
public final class RemoteCalls {
    private RemoteCalls() {}

    public static <T> T ask(Supplier<T> call) {
        try {
            return call.get();
        } catch (ServerErrorException e) {
            throw new ProcessingException(e);
        }
    }
}
