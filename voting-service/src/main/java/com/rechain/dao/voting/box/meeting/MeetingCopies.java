package com.rechain.dao.voting.box.meeting;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.log.store.LogRecordRows;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.logging.Logger;

/**
 * Fetches meetings from proposal-service and stores local copies. Each step of a meeting is logged
 * once, when a copy first contains it.
 */
@ApplicationScoped
class MeetingCopies {
    private static final Logger LOG = Logger.getLogger(MeetingCopies.class);

    private final Set<UUID> fetching = ConcurrentHashMap.newKeySet();
    private final MeetingsApi meetings;
    private final NoticeJournalUpdater journal;
    private final EarlierRecords earlier;
    private final Primary primary;
    private final Invalidations invalidations;
    private final ObjectMapper json;

    MeetingCopies(
            @RestClient MeetingsApi meetings,
            NoticeJournalUpdater journal,
            EarlierRecords earlier,
            Primary primary,
            Invalidations invalidations,
            ObjectMapper json) {
        this.meetings = meetings;
        this.journal = journal;
        this.earlier = earlier;
        this.primary = primary;
        this.invalidations = invalidations;
        this.json = json;
    }

    /** Brings the copy up to date; returns false for a draft or an unknown id. */
    boolean fetch(UUID meetingId) {
        Meeting meeting;
        try {
            meeting = meetings.meeting(meetingId);
        } catch (NotFoundException _) {
            return false;
        }
        if (meeting.state() == MeetingState.DRAFT) {
            return false;
        }
        store(meeting);
        return true;
    }

    /** Like {@link #fetch}, but returns whether it has succeeded instead of throwing. */
    boolean tryFetch(UUID meetingId) {
        try {
            fetch(meetingId);
            return true;
        } catch (ProcessingException | WebApplicationException | ProblemException e) {
            RetryLog.failedTo("fetch meeting " + meetingId, LOG, e);
            return false;
        }
    }

    void fetchInBackground(UUID meetingId) {
        if (fetching.add(meetingId)) {
            Thread.startVirtualThread(() -> {
                try {
                    fetch(meetingId);
                } catch (RuntimeException e) {
                    RetryLog.failedTo("fetch meeting " + meetingId, LOG, e);
                } finally {
                    fetching.remove(meetingId);
                }
            });
        }
    }

    boolean has(UUID meetingId, long version) {
        return primary.call(connection -> MeetingRows.head(connection, meetingId))
                .filter(head -> head.version() >= version)
                .isPresent();
    }

    /** Stores a meeting, unless the stored copy has the same or a newer version. */
    void store(Meeting meeting) {
        if (has(meeting.id(), meeting.version())) {
            return;
        }
        // The next step, such as a repeated vote, must follow the end of the votes before it.
        earlier.awaitEnds(meeting.votes().stream().filter(vote -> vote.outcome() != null).toList());
        List<JournalEntry> carriedOver = journal.carriedOver(meeting);
        if (primary.transact(connection -> store(connection, meeting, carriedOver))) {
            invalidations.now(List.of(MeetingFloors.tag(meeting.id())));
        }
    }

    private boolean store(Connection connection, Meeting meeting, List<JournalEntry> carriedOver)
            throws SQLException {
        MeetingRows.Head stored = MeetingRows.lockOrCreate(connection, meeting.id());
        if (stored.version() >= meeting.version()) {
            return false;
        }
        MeetingRows.replace(connection, meeting, UncheckedJson.text(json, meeting));
        journal.update(connection, meeting, stored, carriedOver);
        for (VoteRecord step : new MeetingStepRecords(meeting).after(stored.loggedStepCount())) {
            if (step.proposalId().equals(meeting.id())) {
                LogRecordRows.append(connection, step);
            } else {
                LogRecordRows.appendAddendum(connection, meeting.id(), step);
            }
        }
        return true;
    }

    Meeting read(Connection connection, UUID meetingId) throws SQLException {
        return UncheckedJson.read(json, MeetingRows.document(connection, meetingId), Meeting.class);
    }
}
