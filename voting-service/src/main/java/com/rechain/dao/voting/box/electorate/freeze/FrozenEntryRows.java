package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.electorate.freeze.lease.FreezeLease;
import com.rechain.dao.voting.box.electorate.freeze.lease.LeaseLostException;
import com.rechain.dao.voting.box.electorate.store.AddressColumn;
import com.rechain.dao.voting.box.electorate.store.ElectorateBlock;
import com.rechain.dao.voting.box.electorate.store.Voter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The SQL that writes the entries of an electorate and marks it as READY. */
final class FrozenEntryRows {
    private static final String MARK_READY =
            """
            UPDATE electorate SET state = 'READY', voters = ?, total_weight = ?, merkle_root = ?, ready_at = ?,
                weight_decimals = ?, weight_unit = ?, proxies = ?, lease_owner = NULL, lease_until = NULL
            WHERE proposal_id = ? AND lease_owner = ? AND state = 'WAITING'\
            """;

    private static final String SET_BLOCK =
            "UPDATE electorate SET block_number = ?, block_hash = ?, block_time = ? WHERE proposal_id = ?";
    private static final String CLEAR =
            "DELETE FROM electorate_entry WHERE proposal_id = ? ORDER BY voter_id LIMIT ?";
    private static final String INSERT =
            """
            INSERT INTO electorate_entry (proposal_id, voter_id, own_weight, received_weight, leaf_hash, sources_root, address)
            VALUES (?, ?, ?, ?, ?, ?, ?)\
            """;

    private FrozenEntryRows() {}

    /** Deletes up to {@code limit} entries; returns how many were deleted. */
    static int clear(Connection connection, UUID proposalId, int limit) throws SQLException {
        return Sql.of(CLEAR, proposalId, limit).update(connection);
    }

    static void insert(Connection connection, UUID proposalId, List<Voter> voters)
            throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
            for (Voter voter : voters) {
                Columns.set(insert, 1, proposalId);
                Columns.set(insert, 2, voter.voterId());
                Columns.set(insert, 3, voter.ownWeight());
                Columns.set(insert, 4, voter.receivedWeight());
                insert.setBytes(5, voter.leafHash());
                insert.setBytes(6, bytes(voter.sourcesRoot()));
                insert.setBytes(7, AddressColumn.bytes(voter.address()));
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    /**
     * Marks the electorate as READY and releases the lease.
     *
     * @throws LeaseLostException if the lease is lost
     */
    static int markReady(
            Connection connection,
            FreezeLease lease,
            ElectorateTotals totals,
            WeightScale scale,
            Instant now)
            throws SQLException {
        int changed =
                Sql.of(MARK_READY)
                        .with(totals.voters(), totals.totalWeight().toString(), totals.merkleRoot())
                        .with(now, scale.decimals(), scale.unit())
                        .with(totals.votersWithoutOwnWeight(), lease.proposalId(), lease.owner())
                        .update(connection);
        if (changed != 1) {
            throw new LeaseLostException(lease.proposalId());
        }
        return changed;
    }

    static void setBlock(Connection connection, UUID proposalId, ElectorateBlock block)
            throws SQLException {
        Sql.of(SET_BLOCK, block.number(), block.hash(), block.time(), proposalId)
                .update(connection);
    }

    private static byte @Nullable [] bytes(@Nullable String hex) {
        return hex == null ? null : HexFormat.of().parseHex(hex);
    }
}
