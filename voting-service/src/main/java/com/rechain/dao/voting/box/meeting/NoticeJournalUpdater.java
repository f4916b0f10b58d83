package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingOrigin;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.storage.sql.Primary;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Updates a meeting's attendance journal when the meeting is announced or postponed. It writes in
 * the transaction that stores that step, so each step takes effect once, and before any later vote.
 */
@ApplicationScoped
class NoticeJournalUpdater {

    private final ElectorateApi users;
    private final AttendanceJournalWriter writer;
    private final Primary primary;

    NoticeJournalUpdater(
            @RestClient ElectorateApi users, AttendanceJournalWriter writer, Primary primary) {
        this.users = users;
        this.writer = writer;
        this.primary = primary;
    }

    /**
     * The proxies that a new meeting inherits; empty if it is already stored. Calls user-service
     * and reads another shard, so it must not run in a transaction.
     */
    List<JournalEntry> carriedOver(Meeting meeting) {
        MeetingOrigin origin = meeting.origin();
        if (origin == null
                || !origin.proxies()
                || primary.call(connection -> MeetingRows.head(connection, meeting.id()))
                        .isPresent()) {
            return List.of();
        }
        CheckInDeskState earlier = primary.call(connection -> desk(connection, origin.meetingId()));
        List<UUID> parties =
                earlier.proxyHolders().entrySet().stream()
                        .flatMap(proxy -> Stream.of(proxy.getKey(), proxy.getValue()))
                        .toList();
        Map<UUID, ElectorateApi.RegisterEntry> members =
                BulkCalls.of(
                                parties,
                                some -> users.registered(meeting.spaceId(), new IdsRequest(some)))
                        .stream()
                        .collect(
                                Collectors.toMap(
                                        ElectorateApi.RegisterEntry::id, member -> member));
        return NoticeJournalEntries.carriedOver(meeting, earlier, members);
    }

    /**
     * Appends the inherited proxies of a new meeting, or undoes check-ins after a postponement.
     *
     * @param stored the locked row as it was before this version of the meeting
     */
    void update(
            Connection connection,
            Meeting meeting,
            MeetingRows.Head stored,
            List<JournalEntry> carriedOver)
            throws SQLException {
        if (stored.version() == 0) {
            writer.append(connection, meeting, CheckInDeskState.EMPTY, carriedOver);
            return;
        }
        Optional<MeetingStep> postponement =
                NoticeJournalEntries.lastPostponement(
                        meeting.steps().stream().skip(stored.loggedStepCount()).toList());
        if (postponement.isPresent()) {
            CheckInDeskState desk = desk(connection, meeting.id());
            writer.append(
                    connection,
                    meeting,
                    desk,
                    NoticeJournalEntries.postponed(desk, postponement.get()));
            // Clear the current item, or members could still check in to an online meeting.
            MeetingRows.setSubject(connection, meeting.id(), null);
        }
    }

    private static CheckInDeskState desk(Connection connection, UUID meetingId)
            throws SQLException {
        return CheckInDeskState.EMPTY.with(AttendanceJournalRows.after(connection, meetingId, 0));
    }
}
