package com.rechain.dao.voting.electorate.freeze;

import com.rechain.dao.platform.sql.Primary;
import com.rechain.dao.platform.sql.SqlFunction;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;

/** Writes for the holder of a lease. Each transaction renews it, or fails if it is lost. */
record LeasedWrites(Lease lease, Primary primary, ElectorateConfig config, Clock clock) {

    /** Writes a part of a list that begins at index {@code from}. */
    interface Writing<T> {
        void write(Connection connection, int from, List<T> chunk) throws SQLException;
    }

    <T> void inChunks(List<T> all, Writing<T> writing) {
        for (int from = 0; from < all.size(); from += config.chunkSize()) {
            int start = from;
            List<T> chunk = all.subList(from, Math.min(all.size(), from + config.chunkSize()));
            transact(connection -> {
                writing.write(connection, start, chunk);
                return chunk.size();
            });
        }
    }

    <T> T transact(SqlFunction<Connection, T> work) {
        return primary.transact(connection -> {
            LeaseRows.keep(connection, lease, clock.instant().plus(config.lease()));
            return work.apply(connection);
        });
    }
}
