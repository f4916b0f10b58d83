package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.background.event.outbox.OutboxMessage;
import com.rechain.dao.platform.background.event.outbox.OutboxRows;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.storage.sql.AfterCommit;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Gatherers;

/** Appends to a meeting's attendance journal, and emits an event when a proxy starts or ends. */
@ApplicationScoped
public class AttendanceJournalWriter {
    private final Outbox outbox;

    AttendanceJournalWriter(Outbox outbox) {
        this.outbox = outbox;
    }

    /** Returns the state with the new entries. The transaction must hold the meeting's lock. */
    public CheckInDeskState append(
            Connection connection,
            Meeting meeting,
            CheckInDeskState desk,
            List<JournalEntry> entries)
            throws SQLException {
        for (List<JournalEntry> page : pages(entries)) {
            AttendanceJournalRows.append(connection, meeting.id(), page);
        }
        CheckInDeskState next = desk.with(entries);
        List<OutboxMessage> events =
                ProxyChanged.between(meeting, desk, next).stream()
                        .map(event -> outbox.message(ProxyChanged.TYPE, meeting.id(), event))
                        .toList();
        for (List<OutboxMessage> page : pages(events)) {
            OutboxRows.insert(connection, page);
            AfterCommit.run(outbox::notifyInserted);
        }
        return next;
    }

    private static <T> List<List<T>> pages(List<T> all) {
        return all.stream().gather(Gatherers.windowFixed(AttendanceJournalRows.PAGE)).toList();
    }
}
