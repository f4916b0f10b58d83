package com.rechain.dao.voting.overview.voters;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lists the accounts and invitees in an electorate. */
@ApplicationScoped
class VoterReads {
    private static final String VOTERS =
            "SELECT voter_id FROM electorate_entry WHERE proposal_id = ? AND voter_id > ? ORDER BY voter_id LIMIT ?";

    private final PrimaryFirstReads reads;
    private final BallotBoxes boxes;
    private final InviteeService invitees;

    VoterReads(PrimaryFirstReads reads, BallotBoxes boxes, InviteeService invitees) {
        this.reads = reads;
        this.boxes = boxes;
        this.invitees = invitees;
    }

    RecipientPage page(UUID proposalId, @Nullable UUID after, int limit) {
        UUID from = after == null ? Ids.BEFORE_ALL : after;
        return RecipientPage.of(
                reads.read(
                        connection -> Sql.of(VOTERS, proposalId, from, limit + 1).ids(connection)),
                boxes.find(proposalId)
                        .map(box -> invitees.unclaimed(box, from, limit + 1))
                        .orElse(List.of()),
                limit);
    }
}
