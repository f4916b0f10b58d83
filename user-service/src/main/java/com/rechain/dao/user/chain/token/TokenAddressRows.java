package com.rechain.dao.user.chain.token;

import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The SQL of {@code token_address}: the wallet addresses seen in an ERC-20 token's logs. */
public final class TokenAddressRows {
    private static final int BATCH = 2_000;

    private TokenAddressRows() {}

    /** Adds the addresses that are new, and returns their number. */
    public static int add(Connection connection, Token token, Collection<Address> addresses)
            throws SQLException {
        // Sort, so that concurrent scans of a token lock rows in the same order.
        List<Map.Entry<UUID, Address>> sorted =
                addresses.stream()
                        .map(address -> Map.entry(WalletId.of(token.chainId(), address), address))
                        .sorted(Map.Entry.comparingByKey())
                        .toList();
        int added = 0;
        for (int from = 0; from < sorted.size(); from += BATCH) {
            added +=
                    Sql.of(
                                    "INSERT IGNORE INTO token_address (token_id, holder_id, address) VALUES ")
                            .rows(
                                    sorted.subList(from, Math.min(sorted.size(), from + BATCH)),
                                    one ->
                                            Sql.row(
                                                    token.id(),
                                                    one.getKey(),
                                                    one.getValue().bytes()))
                            .update(connection);
        }
        return added;
    }

    /** The next addresses in the order of their ids. */
    public static List<Address> page(Connection connection, UUID tokenId, UUID after, int limit)
            throws SQLException {
        return Sql.of(
                        "SELECT address FROM token_address WHERE token_id = ? AND holder_id > ? ORDER BY holder_id LIMIT ?")
                .with(tokenId, after, limit)
                .list(connection, row -> Address.of(row.getBytes(1)));
    }

    /** Deletes a batch; returns whether more may be left. */
    public static boolean deleteSome(Connection connection, UUID tokenId) throws SQLException {
        return Sql.of("DELETE FROM token_address WHERE token_id = ? ORDER BY holder_id LIMIT ?")
                        .with(tokenId, BATCH)
                        .update(connection)
                == BATCH;
    }
}
