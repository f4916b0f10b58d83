package com.rechain.dao.voting.meeting.record;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Deletes all rows of a deleted rehearsal (a practice meeting) and of its votes. The entries of the
 * public log stay: they have only an id and a salted hash.
 */
@ApplicationScoped
class RehearsalEventHandler implements EventHandler {

    /** The tables that hold a vote's rows. Tables that schedulers poll are deleted from first. */
    static final List<String> VOTE_TABLES =
            List.of(
                    "tally_counter",
                    "tally_announcement",
                    "secret_election",
                    "secret_credential",
                    "secret_ballot",
                    "secret_decryption",
                    "ballot",
                    "ballot_revision",
                    "ballot_reweighting",
                    "sheet",
                    "sheet_row",
                    "sheet_correction",
                    "electorate",
                    "electorate_entry",
                    "electorate_flow",
                    "electorate_flow_via",
                    "electorate_invitee",
                    "result",
                    "auditor_link",
                    "log_record",
                    "box");

    static final List<String> MEETING_TABLES = List.of("meeting_journal", "meeting");

    /** One vote can fill most of a partition; ORDER BY keeps the planner from a full scan. */
    private static final Set<String> ORDERED_BY_VOTER =
            Set.of("ballot", "ballot_revision", "ballot_reweighting", "electorate_entry");

    private static final int ROWS_PER_STATEMENT = 1_000;

    private final MeetingFloors floors;
    private final Primary primary;
    private final Invalidations invalidations;
    private final EventPayloads payloads;

    RehearsalEventHandler(
            MeetingFloors floors,
            Primary primary,
            Invalidations invalidations,
            EventPayloads payloads) {
        this.floors = floors;
        this.primary = primary;
        this.invalidations = invalidations;
        this.payloads = payloads;
    }

    record RehearsalDeleted(@Nullable UUID meetingId) {}

    @Override
    public Set<String> types() {
        return Set.of("rehearsal.deleted.v1");
    }

    /** Runs without a transaction, because the rows are in several shards. */
    @Override
    public boolean handleWithoutTransaction(Event event) {
        handle(event);
        return true;
    }

    @Override
    public void handle(Event event) {
        UUID meetingId =
                required(payloads.read(event, RehearsalDeleted.class).meetingId(), "meetingId");
        floors.findStoredCopy(meetingId).filter(Meeting::isRehearsal).ifPresent(this::delete);
    }

    /** Deletes the meeting's copy last: it lists the votes, so a retry can find the rest. */
    private void delete(Meeting rehearsal) {
        for (MeetingVote vote : rehearsal.votes()) {
            UUID voteId = vote.proposalId();
            VOTE_TABLES.forEach(table -> deleteByProposal(table, voteId));
            invalidations.now(List.of(BallotBoxes.tag(voteId), VoteChanges.tag(voteId)));
        }
        UUID id = rehearsal.id();
        deleteByProposal("log_record", id);
        deleteByProposal("auditor_link", id);
        MEETING_TABLES.forEach(
                table -> deleteAll("DELETE FROM " + table + " WHERE meeting_id = ? LIMIT ?", id));
        invalidations.now(List.of(MeetingFloors.tag(id)));
    }

    private void deleteByProposal(String table, UUID id) {
        String order = ORDERED_BY_VOTER.contains(table) ? " ORDER BY voter_id" : "";
        deleteAll("DELETE FROM " + table + " WHERE proposal_id = ?" + order + " LIMIT ?", id);
    }

    private void deleteAll(String sql, UUID id) {
        int deleted;
        do {
            deleted = Sql.of(sql, id, ROWS_PER_STATEMENT).update(primary);
        } while (deleted == ROWS_PER_STATEMENT);
    }
}
