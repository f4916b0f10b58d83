package com.rechain.dao.notification.routing.meeting;

import com.rechain.dao.notification.facts.copy.ReminderTime;
import com.rechain.dao.notification.mail.meeting.MeetingMailKind;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.domain.meeting.MeetingEvent;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Mails all members about meeting events, and schedules the reminder of a postal meeting. */
@ApplicationScoped
public class MeetingEventHandler implements EventHandler {
    private final MeetingMailings mailings;
    private final EventPayloads payloads;
    private final Clock clock;

    MeetingEventHandler(MeetingMailings mailings, EventPayloads payloads, Clock clock) {
        this.mailings = mailings;
        this.payloads = payloads;
        this.clock = clock;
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

    /** Most changes send nothing, and so need no transaction. */
    @Override
    public boolean handleWithoutTransaction(Event event) {
        return event.type().equals(MeetingEvent.CHANGED)
                && payloads.read(event, MeetingEvent.class).step() == null;
    }

    @Override
    public void handle(Event event) {
        MeetingEvent meeting = payloads.read(event, MeetingEvent.class);
        Instant now = clock.instant();
        switch (event.type()) {
            case MeetingEvent.NOTICED -> {
                mailings.add(meeting, MeetingMailKind.NOTICE, now);
                reminderTime(meeting)
                        .ifPresent(at -> mailings.add(meeting, MeetingMailKind.REMINDER, at));
            }
            case MeetingEvent.EXTENDED -> {
                mailings.add(meeting, MeetingMailKind.EXTENDED, now);
                reminderTime(meeting)
                        .ifPresent(at -> mailings.moveReminder(meeting.meetingId(), at));
            }
            case MeetingEvent.CHANGED ->
                    Stream.of(MeetingMailKind.CORRECTED, MeetingMailKind.ADDENDUM)
                            .filter(kind -> kind.name().equals(meeting.step()))
                            .forEach(kind -> mailings.add(meeting, kind, now));
            case MeetingEvent.CANCELED -> mailings.add(meeting, MeetingMailKind.CANCELED, now);
            case MeetingEvent.FINISHED -> mailings.add(meeting, MeetingMailKind.RESULTS, now);
            default -> throw new IllegalArgumentException("Unexpected event type " + event.type());
        }
    }

    private static Optional<Instant> reminderTime(MeetingEvent meeting) {
        return meeting.form() == MeetingForm.POSTAL
                ? Optional.ofNullable(
                        ReminderTime.of(meeting.startsAt(), meeting.endsAt(), meeting.startsAt()))
                : Optional.empty();
    }
}
