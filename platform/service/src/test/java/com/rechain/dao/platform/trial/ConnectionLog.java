package com.rechain.dao.platform.trial;

import io.agroal.api.AgroalPoolInterceptor;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;

/** Records when a thread takes connections from the primary's pool and returns them. */
@Singleton
public class ConnectionLog implements AgroalPoolInterceptor {
    private final ThreadLocal<List<String>> moves = new ThreadLocal<>();

    /** The connections that this thread takes and returns while {@code work} runs, in order. */
    public List<String> during(Runnable work) {
        List<String> seen = new ArrayList<>();
        moves.set(seen);
        try {
            work.run();
            return seen;
        } finally {
            moves.remove();
        }
    }

    @Override
    public void onConnectionAcquire(Connection connection) {
        note("takes");
    }

    @Override
    public void onConnectionReturn(Connection connection) {
        note("gives back");
    }

    private void note(String move) {
        List<String> seen = moves.get();
        if (seen != null) {
            seen.add(move);
        }
    }
}
