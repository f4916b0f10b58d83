package com.rechain.dao.notification.support;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Sends the events of the other services, by subject. A returned id is that of the event. */
public final class Events {
    private final EventSender sender = new EventSender();

    public SpaceEvents spaces() {
        return new SpaceEvents(sender);
    }

    public AccountEvents accounts() {
        return new AccountEvents(sender);
    }

    public ProposalEvents proposals() {
        return new ProposalEvents(sender);
    }

    public CommentEvents comments() {
        return new CommentEvents(sender);
    }

    public MeetingEvents meetings() {
        return new MeetingEvents(sender, proposals());
    }

    public static Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.MICROS);
    }

    public static Instant inHours(long hours) {
        return now().plus(hours, ChronoUnit.HOURS);
    }
}
