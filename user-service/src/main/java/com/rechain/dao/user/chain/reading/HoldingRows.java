package com.rechain.dao.user.chain.reading;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.chain.token.Holding;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The SQL of {@code token_holding}: each holder's balance in a snapshot (a "reading"). */
public final class HoldingRows {
    private static final String SELECT =
            "SELECT address, balance, delegate FROM token_holding FORCE INDEX (PRIMARY) WHERE reading_id = ?";
    private static final int BATCH = 2_000;

    private HoldingRows() {}

    /** Deletes the rows that an earlier attempt has left in a range of ids. */
    public static int clear(Connection connection, UUID readingId, UUID after, UUID until)
            throws SQLException {
        return Sql.of(
                        "DELETE FROM token_holding WHERE reading_id = ? AND holder_id > ? AND holder_id <= ?")
                .with(readingId, after, until)
                .update(connection);
    }

    public static int add(
            Connection connection, UUID readingId, long chainId, List<Holding> holdings)
            throws SQLException {
        return holdings.isEmpty()
                ? 0
                : Sql.of(
                                "INSERT INTO token_holding (reading_id, holder_id, address, balance, delegate_id, delegate) VALUES ")
                        .rows(holdings, holding -> row(readingId, chainId, holding))
                        .update(connection);
    }

    public static List<Holding> page(Connection connection, UUID readingId, UUID after, int limit)
            throws SQLException {
        return Sql.of(SELECT + " AND holder_id > ? ORDER BY holder_id LIMIT ?")
                .with(readingId, after, limit)
                .list(connection, HoldingRows::read);
    }

    /** The holdings of the accounts that have a balance. */
    public static List<Holding> find(Connection connection, UUID readingId, List<UUID> holderIds)
            throws SQLException {
        return holderIds.isEmpty()
                ? List.of()
                : Sql.of(SELECT + " AND holder_id IN ", readingId)
                        .inList(holderIds)
                        .list(connection, HoldingRows::read);
    }

    /** The largest holdings in a range of ids. */
    public static List<Holding> largest(
            Connection connection, UUID readingId, UUID first, UUID last, int limit)
            throws SQLException {
        return Sql.of(
                        SELECT
                                + " AND holder_id >= ? AND holder_id <= ? ORDER BY balance DESC, holder_id LIMIT ?")
                .with(readingId, first, last, limit)
                .list(connection, HoldingRows::read);
    }

    /** Deletes a batch; returns whether more may be left. */
    public static boolean deleteSome(Connection connection, UUID readingId) throws SQLException {
        return Sql.of("DELETE FROM token_holding WHERE reading_id = ? ORDER BY holder_id LIMIT ?")
                        .with(readingId, BATCH)
                        .update(connection)
                == BATCH;
    }

    private static List<@Nullable Object> row(UUID readingId, long chainId, Holding holding) {
        Address holder = holding.address();
        Address delegate =
                holder.equals(holding.delegate()) || Address.ZERO.equals(holding.delegate())
                        ? null
                        : holding.delegate();
        return Sql.row(
                readingId,
                WalletId.of(chainId, holder),
                holder.bytes(),
                holding.balance(),
                delegate == null ? null : WalletId.of(chainId, delegate),
                delegate == null ? null : delegate.bytes());
    }

    private static Holding read(ResultSet row) throws SQLException {
        byte[] delegate = row.getBytes(3);
        return new Holding(
                Address.of(row.getBytes(1)),
                Columns.number(row, 2),
                delegate == null ? null : Address.of(delegate));
    }
}
