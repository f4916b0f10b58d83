package com.rechain.dao.proposal.meeting.conduct;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.outbox.Outbox;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Republishes voting-service's events about proxies (who votes for whom at a meeting) for
 * notification-service, which does not read the ballots topic.
 */
@ApplicationScoped
public class ProxyEventRelay implements EventHandler {

    private final Outbox outbox;
    private final EventPayloads payloads;

    ProxyEventRelay(Outbox outbox, EventPayloads payloads) {
        this.outbox = outbox;
        this.payloads = payloads;
    }

    /** Both events' payload. {@code holds} is true if the proxy was given, false if it ended. */
    record ProxyChanged(
            @Nullable UUID meetingId,
            UUID spaceId,
            UUID giverId,
            UUID holderId,
            boolean holds,
            boolean byOfficer,
            Instant at) {}

    @Override
    public Set<String> types() {
        return Set.of("meeting.proxy-changed.v1");
    }

    @Override
    public void handle(Event event) {
        ProxyChanged proxy = payloads.read(event, ProxyChanged.class);
        UUID meetingId = required(proxy.meetingId(), "meetingId");
        outbox.append("meeting.proxy-announced.v1", meetingId, proxy);
    }
}
