package com.rechain.dao.notification.routing.meeting;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.notification.mail.meeting.MeetingMail;
import com.rechain.dao.notification.mail.meeting.MeetingMailKind;
import com.rechain.dao.notification.mail.meeting.MeetingMails;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Mails the proxy holder when a proxy is given or ends. If an officer entered the proxy, it also
 * mails the member who gave it.
 */
@ApplicationScoped
public class ProxyEventHandler implements EventHandler {

    private final MeetingMails mails;
    private final EventPayloads payloads;

    ProxyEventHandler(MeetingMails mails, EventPayloads payloads) {
        this.mails = mails;
        this.payloads = payloads;
    }

    /** The event's fields. {@code holds} is true if the proxy was given, false if it ended. */
    record ProxyFacts(
            @Nullable UUID meetingId,
            @Nullable UUID giverId,
            @Nullable UUID holderId,
            boolean holds,
            boolean byOfficer,
            @Nullable Instant at) {}

    @Override
    public Set<String> types() {
        return Set.of("meeting.proxy-announced.v1");
    }

    @Override
    public void handle(Event event) {
        ProxyFacts proxy = payloads.read(event, ProxyFacts.class);
        UUID meetingId = required(proxy.meetingId(), "meetingId");
        UUID giverId = required(proxy.giverId(), "giverId");
        UUID holderId = required(proxy.holderId(), "holderId");
        Instant at = required(proxy.at(), "at");
        MeetingMailKind kind =
                proxy.holds() ? MeetingMailKind.PROXY_GIVEN : MeetingMailKind.PROXY_ENDED;
        mails.add(event.id(), new MeetingMail(kind, meetingId, holderId, false, at, giverId));
        if (proxy.holds() && proxy.byOfficer()) {
            mails.add(
                    event.id(),
                    new MeetingMail(
                            MeetingMailKind.PROXY_ENTERED,
                            meetingId,
                            giverId,
                            false,
                            at,
                            holderId));
        }
    }
}
