package com.rechain.dao.perf.pools;

import com.rechain.dao.perf.platform.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A fixed-size connection pool with the same acquisition timeout as the services' pools. */
final class Pool implements AutoCloseable {
    private static final long MAX_WAIT_MILLIS = 250;

    private final List<Connection> all = new ArrayList<>();
    private final BlockingQueue<Connection> free;

    Pool(int size, Sql.Opener opener) throws SQLException {
        free = new ArrayBlockingQueue<>(size, true);
        for (int i = 0; i < size; i++) {
            Connection connection = opener.open();
            all.add(connection);
            free.add(connection);
        }
    }

    /** Returns a connection, or null if none was free in time. */
    @Nullable Connection take() throws InterruptedException {
        return free.poll(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    void giveBack(Connection connection) {
        free.add(connection);
    }

    @Override
    public void close() throws SQLException {
        for (Connection connection : all) {
            connection.close();
        }
    }
}
