package com.rechain.dao.voting.box.electorate.store;

import com.rechain.dao.platform.domain.token.WaitingFor;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The SQL that reads electorates and their entries. */
public final class ElectorateRows {
    private static final String FIND =
            """
            SELECT proposal_id, taken_at, state, voters, total_weight, merkle_root, ready_at, proxies,
                block_number, block_hash, block_time, waiting_for
            FROM electorate WHERE proposal_id = ?\
            """;
    private static final String VOTER =
            """
            SELECT entry.voter_id, entry.own_weight, entry.received_weight, entry.sources_root, entry.overridden_weight,
                box.delegated, ballot.revision, entry.address
            FROM electorate JOIN electorate_entry entry ON entry.proposal_id = electorate.proposal_id
            JOIN box ON box.proposal_id = electorate.proposal_id
            LEFT JOIN ballot ON ballot.proposal_id = entry.proposal_id AND ballot.voter_id = entry.voter_id
            WHERE electorate.proposal_id = ? AND electorate.state = 'READY' AND entry.voter_id = ?\
            """;

    private static final String VOTERS =
            """
            SELECT voter_id, own_weight, received_weight, address FROM electorate_entry
            WHERE proposal_id = ? AND voter_id > ? ORDER BY voter_id LIMIT ?\
            """;

    private static final String SCALE =
            "SELECT weight_decimals, weight_unit FROM electorate WHERE proposal_id = ?";

    private ElectorateRows() {}

    /**
     * A voter's entry.
     *
     * @param delegated whether any voter in the electorate has delegated weight
     */
    public record Entry(Voter voter, boolean delegated, boolean hasBallot) {}

    /** The decimals and unit of a vote's weights; final once the electorate is READY. */
    public static WeightScale scale(Connection connection, UUID proposalId) throws SQLException {
        return Sql.of(SCALE, proposalId)
                .first(connection, WeightScale::read)
                .orElse(WeightScale.PLAIN);
    }

    public static Optional<Electorate> find(Connection connection, UUID proposalId)
            throws SQLException {
        return Sql.of(FIND, proposalId).first(connection, ElectorateRows::electorate);
    }

    /**
     * The entry of a voter; empty until the electorate is READY, because its entries may be
     * incomplete.
     */
    public static Optional<Entry> entry(Connection connection, UUID proposalId, UUID voterId)
            throws SQLException {
        return Sql.of(VOTER, proposalId, voterId)
                .first(
                        connection,
                        row -> new Entry(voter(row), row.getBoolean(6), row.getInt(7) > 0));
    }

    public static List<ListedVoter> voters(
            Connection connection, UUID proposalId, UUID after, int limit) throws SQLException {
        return Sql.of(VOTERS, proposalId, after, limit)
                .list(
                        connection,
                        row ->
                                new ListedVoter(
                                        Columns.id(row, 1),
                                        row.getString(2),
                                        row.getString(3),
                                        null,
                                        null,
                                        AddressColumn.read(row, 4)));
    }

    private static Voter voter(ResultSet row) throws SQLException {
        return new Voter(
                Columns.id(row, 1),
                Columns.number(row, 2),
                Columns.number(row, 3),
                hex(row.getBytes(4)),
                Columns.number(row, 5),
                AddressColumn.read(row, 8));
    }

    private static Electorate electorate(ResultSet row) throws SQLException {
        String state = row.getString(3);
        String blockHash = row.getString(10);
        String waitingFor = state.equals("WAITING") ? row.getString(12) : null;
        return new Electorate(
                Columns.id(row, 1),
                Columns.instant(row, 2),
                state,
                row.getObject(4, Long.class),
                row.getLong(8) == 0 ? null : row.getLong(8),
                row.getString(5),
                hex(row.getBytes(6)),
                Columns.instantOrNull(row, 7),
                blockHash == null
                        ? null
                        : new ElectorateBlock(row.getLong(9), blockHash, Columns.instant(row, 11)),
                waitingFor == null ? null : WaitingFor.valueOf(waitingFor));
    }

    private static @Nullable String hex(byte @Nullable [] bytes) {
        return bytes == null ? null : HexFormat.of().formatHex(bytes);
    }
}
