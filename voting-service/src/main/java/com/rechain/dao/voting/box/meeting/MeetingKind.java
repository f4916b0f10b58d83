package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.kind.VoteKind;
import com.rechain.dao.voting.log.store.LogRecordRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A vote that is held in a meeting, live or by post. */
public record MeetingKind(MeetingPart part, Rules rules) implements VoteKind {
    private static final Set<String> VOTER_FIELDS = Set.of("onBehalfOf");
    private static final String PROXY_BALLOTS =
"""
SELECT ballot.voter_id, ballot.cast_by FROM electorate_flow flow
JOIN ballot ON ballot.proposal_id = flow.proposal_id AND ballot.voter_id = flow.owner_id
WHERE flow.proposal_id = ? AND ballot.cast_by IS NOT NULL\
""";

    @Override
    public VoteRecord describePublication(VoteRecord published) {
        if (part.rehearsal()) {
            // Verifiers reject this unknown field, so a rehearsal cannot pass for a real vote.
            published.with("rehearsal", true);
        }
        return MeetingRecords.published(published, part.meetingId(), part.heldAt());
    }

    @Override
    public List<Integer> withdrawnCandidates() {
        return part.withdrawn();
    }

    @Override
    public List<UUID> excludedMembers() {
        return part.excluded();
    }

    @Override
    public Set<String> voterFields() {
        return VOTER_FIELDS;
    }

    /** In a live meeting, everyone votes at once, and the chair may close at any moment. */
    @Override
    public Instant earliestEnd(Instant scheduledEnd) {
        return part.form() == MeetingForm.POSTAL ? scheduledEnd : Instant.MIN;
    }

    /** A meeting sends one confirmation mail for all ballots cast through its link. */
    @Override
    public boolean confirmsLinkBallots() {
        return false;
    }

    @Override
    public List<UUID> proxyGivers(Stream<UUID> delegators) {
        return rules.isSecret() ? List.of() : delegators.toList();
    }

    @Override
    public Map<UUID, UUID> proxyBallots(Connection connection, UUID proposalId)
            throws SQLException {
        if (rules.isSecret() || rules.delegation().depth() == 0) {
            return Map.of();
        }
        return Sql.of(PROXY_BALLOTS, proposalId)
                .list(connection, row -> Map.entry(Columns.id(row, 1), Columns.id(row, 2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public Eligibility withAttendance(Connection connection, UUID proposalId, Eligibility eligible)
            throws SQLException {
        return LogRecordRows.document(connection, proposalId, VoteRecord.Kind.ATTENDED)
                .map(MeetingRecords::present)
                .map(eligible::withAttendance)
                .orElse(eligible);
    }

    @Override
    public void requireArchivable() {
        if (part.rehearsal()) {
            throw VotingProblem.NO_RESULT.exception("A vote of a rehearsal has no archive.");
        }
    }

    @Override
    public int minArchiveFormat() {
        return ArchiveFile.MEETING_FORMAT;
    }
}
