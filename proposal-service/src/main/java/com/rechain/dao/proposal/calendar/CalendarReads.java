package com.rechain.dao.proposal.calendar;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Reads the votes and meetings for a space's calendar: upcoming ones and the last 90 days. */
@ApplicationScoped
public class CalendarReads {
    private static final Duration PAST = Duration.ofDays(90);
    private static final int MAX_VOTES = 1_000;
    private static final String READ =
            """
            SELECT id, title, starts_at, ends_at, status = 'CANCELED', updated_at, version FROM proposal
            WHERE space_id = ? AND ends_at >= ? AND published_at IS NOT NULL AND starts_at IS NOT NULL AND meeting IS NULL
            ORDER BY ends_at DESC, id DESC LIMIT ?\
            """;

    private static final String MEETINGS =
            """
            SELECT id, title, starts_at, ends_at, state = 'CANCELED', updated_at, version, place, form FROM meeting
            WHERE space_id = ? AND state <> 'DRAFT' AND NOT rehearsal AND ends_at >= ? ORDER BY id DESC LIMIT ?\
            """;

    private final ReplicaReads reads;
    private final Clock clock;

    CalendarReads(ReplicaReads reads, Clock clock) {
        this.reads = reads;
        this.clock = clock;
    }

    List<CalendarEvent> votes(UUID spaceId) {
        return reads.read(connection ->
                Sql.of(READ, spaceId, clock.instant().minus(PAST), MAX_VOTES)
                        .list(connection, CalendarReads::vote));
    }

    List<CalendarMeeting> meetings(UUID spaceId) {
        return reads.read(connection ->
                Sql.of(MEETINGS, spaceId, clock.instant().minus(PAST), MAX_VOTES)
                        .list(
                                connection,
                                row ->
                                        new CalendarMeeting(
                                                vote(row),
                                                row.getString(8),
                                                MeetingForm.valueOf(row.getString(9)))));
    }

    private static CalendarEvent vote(ResultSet row) throws SQLException {
        return new CalendarEvent(
                Columns.id(row, 1),
                row.getString(2),
                Columns.instant(row, 3),
                Columns.instant(row, 4),
                row.getBoolean(5),
                Columns.instant(row, 6),
                row.getLong(7));
    }
}
