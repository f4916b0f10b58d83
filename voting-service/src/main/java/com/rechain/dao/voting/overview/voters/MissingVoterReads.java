package com.rechain.dao.voting.overview.voters;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds people who can vote on a proposal and have not. It reads the primary, so that people who
 * have just voted are not reminded. A voter is represented if the ballots of delegates carry all
 * the weight that the voter could cast.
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
    private static final String NOT_REPRESENTED =
            """
             AND entry.own_weight + entry.received_weight - entry.overridden_weight > (
                SELECT COALESCE(SUM(flow.amount), 0) FROM electorate_flow_via via
                JOIN electorate_flow flow ON flow.proposal_id = via.proposal_id AND flow.flow_no = via.flow_no
                JOIN ballot delegate ON delegate.proposal_id = flow.proposal_id AND delegate.voter_id = flow.target_id
                WHERE via.proposal_id = ? AND via.via_id = entry.voter_id AND flow.overridden_by IS NULL)\
            """;

    private final PrimaryFirstReads reads;
    private final BallotBoxes boxes;
    private final InviteeService invitees;

    MissingVoterReads(PrimaryFirstReads reads, BallotBoxes boxes, InviteeService invitees) {
        this.reads = reads;
        this.boxes = boxes;
        this.invitees = invitees;
    }

    /** Filters {@code people} to the missing voters. */
    List<UUID> among(UUID proposalId, boolean withRepresented, List<UUID> people) {
        return ids(
                missing(proposalId, withRepresented).add(" AND entry.voter_id IN ").inList(people));
    }

    /**
     * A page of the missing voters and of the invitees, after the person with the id {@code after}.
     */
    RecipientPage find(UUID proposalId, boolean withRepresented, @Nullable UUID after, int limit) {
        Optional<Box> box = boxes.find(proposalId);
        if (after == null) {
            box.ifPresent(invitees::admitAll);
        }
        UUID from = after == null ? Ids.BEFORE_ALL : after;
        return RecipientPage.of(
                ids(
                        missing(proposalId, withRepresented)
                                .add(
                                        " AND entry.voter_id > ? ORDER BY entry.voter_id LIMIT ?",
                                        from,
                                        limit + 1)),
                box.map(found -> invitees.unclaimed(found, from, limit + 1)).orElse(List.of()),
                limit);
    }

    private static Sql missing(UUID proposalId, boolean withRepresented) {
        Sql missing = Sql.of(MISSING, proposalId);
        return withRepresented ? missing : missing.add(NOT_REPRESENTED, proposalId);
    }

    private List<UUID> ids(Sql select) {
        return reads.read(connection -> select.ids(connection));
    }
}
