package com.rechain.dao.proposal.meeting.reading;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.proposal.meeting.MeetingRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Exports a person's data from meetings: the offices they held, their amendments, and the votes
 * that they were excluded from.
 */
@ApplicationScoped
class MeetingParticipationExport implements PersonalData {

    private static final String MEETINGS =
            """
            SELECT m.document FROM meeting_person p JOIN meeting m ON m.id = p.meeting_id
            WHERE p.user_id = ? AND p.meeting_id > ? ORDER BY p.meeting_id LIMIT 5\
            """;

    private final MeetingRows meetings;

    MeetingParticipationExport(MeetingRows meetings) {
        this.meetings = meetings;
    }

    /** A person's offices, amendments and exclusions in one meeting. */
    record OwnPart(
            UUID meetingId,
            UUID spaceId,
            boolean chair,
            boolean secretary,
            boolean teller,
            List<MeetingAmendment> amendments,
            List<UUID> excludedFrom) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list(
                "meetings",
                PageQuery.byId(
                        MEETINGS,
                        personId,
                        OwnPart::meetingId,
                        row -> part(personId, meetings.read(row))));
    }

    private static OwnPart part(UUID personId, Meeting meeting) {
        List<MeetingOfficers> appointed =
                Stream.concat(
                                Stream.of(meeting.officers()),
                                meeting.steps().stream()
                                        .flatMap(step -> Stream.ofNullable(step.officers())))
                        .toList();
        return new OwnPart(
                meeting.id(),
                meeting.spaceId(),
                appointed.stream().anyMatch(officers -> officers.chairId().equals(personId)),
                appointed.stream().anyMatch(officers -> officers.secretaryId().equals(personId)),
                appointed.stream().anyMatch(officers -> officers.tellerIds().contains(personId)),
                meeting.items().stream()
                        .flatMap(item -> item.amendments().stream())
                        .filter(amendment -> amendment.moverId().equals(personId))
                        .map(amendment -> amendment.withVotes(List.of()))
                        .toList(),
                meeting.votes().stream()
                        .filter(vote -> vote.excluded().contains(personId))
                        .map(MeetingVote::proposalId)
                        .toList());
    }
}
