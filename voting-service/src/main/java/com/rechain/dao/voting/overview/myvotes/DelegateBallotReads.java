package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.overview.myvotes.OpenVoteRows.OpenVote;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;

/** Finds the open votes in which a token holder's delegate has a visible ballot. */
@ApplicationScoped
class DelegateBallotReads {

    private static final String VOTED =
            """
            SELECT flow.proposal_id FROM electorate_flow flow
            STRAIGHT_JOIN ballot FORCE INDEX (PRIMARY) ON ballot.proposal_id = flow.proposal_id AND ballot.voter_id = flow.target_id
            WHERE flow.owner_id = ? AND flow.proposal_id IN \
            """;

    private final BallotBoxes boxes;
    private final ReplicaReads reads;

    DelegateBallotReads(BallotBoxes boxes, ReplicaReads reads) {
        this.boxes = boxes;
        this.reads = reads;
    }

    /** Runs no query unless one of the votes is a token vote with visible ballots. */
    List<UUID> votedByDelegate(List<OpenVote> votes, UUID holderId) {
        Object[] ids =
                votes.stream()
                        .filter(OpenVote::isTokenVote)
                        .flatMap(open -> boxes.find(open.vote().proposalId()).stream())
                        .filter(box -> !box.hidesUntilClose() && !box.rules().isSecret())
                        .map(Box::proposalId)
                        .toArray();
        return ids.length == 0
                ? List.of()
                : reads.read(c -> Sql.of(VOTED, holderId).inList(ids).ids(c));
    }
}
