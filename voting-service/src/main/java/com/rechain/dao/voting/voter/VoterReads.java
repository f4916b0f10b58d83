package com.rechain.dao.voting.voter;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.replica.PrimaryFirstReads;
import com.rechain.dao.platform.sql.Columns;
import com.rechain.dao.platform.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lists the accounts in an electorate. */
@ApplicationScoped
class VoterReads {
    private static final String VOTERS =
            "SELECT voter_id FROM electorate_entry WHERE proposal_id = ? AND voter_id > ? ORDER BY voter_id LIMIT ?";

    private final PrimaryFirstReads reads;

    VoterReads(PrimaryFirstReads reads) {
        this.reads = reads;
    }

    /**
     * Some voters, sorted by id.
     *
     * @param next the value of {@code after} for the next page; null on the last page
     */
    record VoterPage(List<UUID> voters, @Nullable UUID next) {}

    VoterPage page(UUID proposalId, @Nullable UUID after, int limit) {
        List<UUID> voters =
                reads.read(connection ->
                        Sql.of(VOTERS)
                                .with(proposalId, after == null ? Ids.BEFORE_ALL : after, limit)
                                .list(connection, row -> Columns.id(row, 1)));
        return new VoterPage(voters, voters.size() < limit ? null : voters.getLast());
    }
}
