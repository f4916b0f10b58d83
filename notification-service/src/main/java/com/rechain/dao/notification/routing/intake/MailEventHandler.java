package com.rechain.dao.notification.routing.intake;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.notification.mail.compose.RequestedMailComposer;
import com.rechain.dao.notification.mail.queue.MailQueue;
import com.rechain.dao.notification.mail.queue.MailRequest;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Queues the mails that user-service asks for. */
@ApplicationScoped
public class MailEventHandler implements EventHandler {
    private static final Logger LOG = Logger.getLogger(MailEventHandler.class);
    private static final String REQUESTED = "mail.requested.v1";

    private final MailQueue queue;
    private final RequestedMailComposer composer;
    private final EventPayloads payloads;

    MailEventHandler(MailQueue queue, RequestedMailComposer composer, EventPayloads payloads) {
        this.queue = queue;
        this.composer = composer;
        this.payloads = payloads;
    }

    record MailFacts(
            @Nullable UUID mailId,
            @Nullable UUID linkId,
            @Nullable String kind,
            @Nullable String address,
            @Nullable UUID accountId,
            @Nullable String locale,
            @Nullable Map<String, String> values,
            @Nullable Instant expiresAt) {}

    @Override
    public Set<String> types() {
        return Set.of(REQUESTED);
    }

    @Override
    public void handle(Event event) {
        MailFacts facts = payloads.read(event, MailFacts.class);
        String kind = required(facts.kind(), "kind");
        if (!composer.supports(kind)) {
            LOG.warnf("There is no text for mails of the kind %s; it is not sent", kind);
        } else {
            Map<String, String> values = facts.values();
            queue.request(
                    new MailRequest(
                            required(facts.mailId(), "mailId"),
                            kind,
                            facts.accountId(),
                            required(facts.address(), "address"),
                            facts.locale(),
                            facts.linkId(),
                            values == null ? Map.of() : values,
                            facts.expiresAt()));
        }
    }
}
