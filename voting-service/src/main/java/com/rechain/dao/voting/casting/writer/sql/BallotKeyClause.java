package com.rechain.dao.voting.casting.writer.sql;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.ballot.BallotKey;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The WHERE condition that selects ballots or entries of an electorate by proposal and voter. */
final class BallotKeyClause {
    private BallotKeyClause() {}

    /**
     * One IN list per proposal: MySQL and MariaDB turn it into ranges of the primary key. If there
     * are several proposals, a list of them comes first, because Vitess does not look for shards
     * inside an OR.
     */
    static String where(String table, String voter, Collection<BallotKey> keys) {
        Map<UUID, Integer> perProposal = new LinkedHashMap<>();
        keys.stream().sorted().forEach(key -> perProposal.merge(key.proposalId(), 1, Integer::sum));
        List<String> groups = new ArrayList<>();
        perProposal
                .values()
                .forEach(voters ->
                        groups.add(
                                "(%1$s.proposal_id = ? AND %1$s.%2$s IN %3$s)"
                                        .formatted(table, voter, Sql.marks(voters))));
        String any = String.join(" OR ", groups);
        return groups.size() == 1
                ? any
                : "%s.proposal_id IN %s AND (%s)".formatted(table, Sql.marks(groups.size()), any);
    }

    /** Binds all parameters of {@link #where}. */
    static void bind(PreparedStatement select, Collection<BallotKey> keys) throws SQLException {
        List<UUID> values = values(keys);
        for (int i = 0; i < values.size(); i++) {
            Columns.set(select, i + 1, values.get(i));
        }
    }

    /** The parameters of {@link #where}, in their order. */
    static List<UUID> values(Collection<BallotKey> keys) {
        List<UUID> proposals =
                keys.stream().map(BallotKey::proposalId).distinct().sorted().toList();
        List<UUID> values = new ArrayList<>(proposals.size() > 1 ? proposals : List.of());
        UUID proposal = null;
        for (BallotKey key : keys.stream().sorted().toList()) {
            if (!key.proposalId().equals(proposal)) {
                proposal = key.proposalId();
                values.add(proposal);
            }
            values.add(key.voterId());
        }
        return values;
    }

    /** The key in a row's first two columns. */
    static BallotKey key(ResultSet row) throws SQLException {
        return new BallotKey(Columns.id(row, 1), Columns.id(row, 2));
    }
}
