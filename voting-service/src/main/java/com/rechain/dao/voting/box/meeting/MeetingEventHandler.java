package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.domain.meeting.MeetingEvent;
import com.rechain.dao.platform.storage.sql.Primary;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;
import java.util.UUID;

/**
 * Fetches a meeting that has changed. If proposal-service is down, it only records the new version
 * so that other events are not blocked; the next read fetches the meeting.
 */
@ApplicationScoped
class MeetingEventHandler implements EventHandler {
    private final MeetingCopies copies;
    private final Primary primary;
    private final EventPayloads payloads;

    MeetingEventHandler(MeetingCopies copies, Primary primary, EventPayloads payloads) {
        this.copies = copies;
        this.primary = primary;
        this.payloads = payloads;
    }

    @Override
    public Set<String> types() {
        return Set.of(
                MeetingEvent.NOTICED,
                MeetingEvent.CHANGED,
                MeetingEvent.EXTENDED,
                MeetingEvent.CANCELED,
                MeetingEvent.FINISHED);
    }

    /** Runs without a transaction because it calls a service. The version makes it idempotent. */
    @Override
    public boolean handleWithoutTransaction(Event event) {
        handle(event);
        return true;
    }

    @Override
    public void handle(Event event) {
        MeetingEvent change = payloads.read(event, MeetingEvent.class);
        UUID meetingId = change.meetingId();
        if (!copies.has(meetingId, change.version()) && !copies.tryFetch(meetingId)) {
            primary.call(connection ->
                    MeetingRows.setAnnouncedVersion(connection, meetingId, change.version()));
        }
    }
}
