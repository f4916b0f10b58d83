package com.rechain.dao.voting.box;

import com.rechain.dao.platform.runtime.failure.Unavailability;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.proposal.ProposalTitlesClient;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the titles of votes. If an older release created the box without one, the title is
 * fetched from proposal-service and stored.
 */
@ApplicationScoped
public class VoteTitleLookup {
    private static final String TITLE =
            "SELECT title FROM box WHERE proposal_id = ? AND title IS NOT NULL";

    private final ProposalTitlesClient proposals;
    private final PrimaryFirstReads reads;
    private final Primary primary;

    VoteTitleLookup(ProposalTitlesClient proposals, PrimaryFirstReads reads, Primary primary) {
        this.reads = reads;
        this.proposals = proposals;
        this.primary = primary;
    }

    /** The title of one proposal; null if it cannot be found at the moment. */
    public @Nullable String find(UUID proposalId) {
        return reads.read(connection ->
                        Sql.of(TITLE, proposalId).first(connection, row -> row.getString(1)))
                .orElseGet(() -> fetchAndStore(List.of(proposalId)).get(proposalId));
    }

    /** Fetches and stores the titles of up to 100 proposals. Some may be missing. */
    public Map<UUID, String> fetchAndStore(List<UUID> proposalIds) {
        if (proposalIds.isEmpty()) {
            return Map.of();
        }
        Map<UUID, String> titles = proposals.titles(proposalIds);
        try {
            primary.call(connection -> store(connection, titles));
        } catch (IllegalStateException e) {
            // Storing is optional: the titles are returned even if the primary is down.
            if (!Unavailability.isCauseOf(e)) {
                throw e;
            }
        }
        return titles;
    }

    private static int store(Connection connection, Map<UUID, String> titles) throws SQLException {
        for (Map.Entry<UUID, String> title : titles.entrySet()) {
            BoxRows.addTitle(connection, title.getKey(), title.getValue());
        }
        return titles.size();
    }
}
