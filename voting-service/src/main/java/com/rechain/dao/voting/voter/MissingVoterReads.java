package com.rechain.dao.voting.voter;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.replica.PrimaryFirstReads;
import com.rechain.dao.platform.sql.Columns;
import com.rechain.dao.platform.sql.Sql;
import com.rechain.dao.voting.box.Boxes;
import com.rechain.dao.voting.electorate.invitee.InviteeService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds people who can vote on a proposal and have not. It reads the primary, so that people who
 * have just voted are not reminded. Invitees are among them once they have accepted.
 */
@ApplicationScoped
public class MissingVoterReads {
    private static final String MISSING =
            """
            SELECT entry.voter_id FROM electorate STRAIGHT_JOIN electorate_entry entry ON entry.proposal_id = electorate.proposal_id
            LEFT JOIN ballot ON ballot.proposal_id = entry.proposal_id AND ballot.voter_id = entry.voter_id
            WHERE electorate.proposal_id = ? AND electorate.state = 'READY' AND ballot.voter_id IS NULL
                AND entry.own_weight + entry.received_weight > entry.overridden_weight\
            """;
    private static final String PAGE =
            MISSING + " AND entry.voter_id > ? ORDER BY entry.voter_id LIMIT ?";
    private static final String AMONG = MISSING + " AND entry.voter_id IN ";

    private final PrimaryFirstReads reads;
    private final Boxes boxes;
    private final InviteeService invitees;

    MissingVoterReads(PrimaryFirstReads reads, Boxes boxes, InviteeService invitees) {
        this.reads = reads;
        this.boxes = boxes;
        this.invitees = invitees;
    }

    /** Those of {@code people} who are missing. */
    List<UUID> among(UUID proposalId, List<UUID> people) {
        return reads.read(connection ->
                Sql.of(AMONG)
                        .with(proposalId)
                        .add(Sql.marks(people.size()), people.toArray())
                        .list(connection, row -> Columns.id(row, 1)));
    }

    /** A page of them, after the person with the id {@code after}. */
    MissingVoters find(UUID proposalId, @Nullable UUID after, int limit) {
        if (after == null) {
            boxes.find(proposalId).ifPresent(invitees::admitAll);
        }
        List<UUID> voters =
                reads.read(connection ->
                        Sql.of(PAGE)
                                .with(proposalId, after == null ? Ids.BEFORE_ALL : after, limit + 1)
                                .list(connection, row -> Columns.id(row, 1)));
        if (voters.size() <= limit) {
            return new MissingVoters(voters, null);
        }
        List<UUID> page = voters.subList(0, limit);
        return new MissingVoters(page, page.getLast());
    }
}
