package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.electorate.store.VoterSpaceRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jboss.logging.Logger;

/**
 * Records the spaces in which each person has been a voter. Every electorate is added once its vote
 * is open, including those frozen by an older release. Adding one twice is harmless.
 */
@ApplicationScoped
public class VoterSpaces {
    private static final Logger LOG = Logger.getLogger(VoterSpaces.class);
    private static final int CHUNK = 1_000;
    private static final String OPEN_AND_NEW =
            "SELECT proposal_id, space_id FROM box WHERE state = 'OPEN' AND voters_listed = FALSE LIMIT 100";
    private static final String VOTERS =
            """
            SELECT voter_id FROM electorate_entry
            WHERE proposal_id = ? AND voter_id > ? ORDER BY voter_id LIMIT ?\
            """;
    private static final String ANY_NEW =
            "SELECT 1 FROM box WHERE state = 'OPEN' AND voters_listed = FALSE";
    private static final String MARK_LISTED =
            "UPDATE box SET voters_listed = TRUE WHERE proposal_id = ?";
    private static final String FIND = "SELECT space_id FROM voter_space WHERE voter_id = ?";

    private final Primary primary;

    VoterSpaces(Primary primary) {
        this.primary = primary;
    }

    private record Vote(UUID proposalId, UUID spaceId) {}

    /** A query that returns a row if {@link #addNew} has work. */
    static Sql anyNew() {
        return Sql.of(ANY_NEW);
    }

    /** Adds the voters of votes that have opened. */
    public void addNew() {
        List<Vote> votes =
                Sql.of(OPEN_AND_NEW)
                        .list(primary, row -> new Vote(Columns.id(row, 1), Columns.id(row, 2)));
        for (Vote vote : votes) {
            try {
                add(vote);
            } catch (IllegalStateException e) {
                LOG.warnf(
                        "Failed to add the voters of proposal %s to its space; will retry: %s",
                        vote.proposalId(), e.toString());
            }
        }
    }

    static List<UUID> find(Connection connection, UUID voterId) throws SQLException {
        return Sql.of(FIND, voterId).ids(connection);
    }

    private void add(Vote vote) {
        List<UUID> voters = voters(vote, Ids.BEFORE_ALL);
        while (!voters.isEmpty()) {
            add(vote.spaceId(), voters);
            voters = voters.size() < CHUNK ? List.of() : voters(vote, voters.getLast());
        }
        Sql.of(MARK_LISTED, vote.proposalId()).update(primary);
    }

    private List<UUID> voters(Vote vote, UUID after) {
        return Sql.of(VOTERS, vote.proposalId(), after, CHUNK).ids(primary);
    }

    private void add(UUID spaceId, List<UUID> voters) {
        primary.call(connection -> VoterSpaceRows.add(connection, spaceId, voters));
    }
}
