package com.rechain.dao.notification.facts.backfill;

import com.rechain.dao.notification.facts.copy.Installation;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.platform.runtime.failure.RemoteFailure;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.runtime.failure.Unavailability;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.WebApplicationException;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs before an event is applied. Checks that the event happened after this service was installed,
 * and imports its space and proposal if they are missing.
 */
@ApplicationScoped
public class EventBackfill {
    private static final Logger LOG = Logger.getLogger(EventBackfill.class);
    private static final int MAX_ATTEMPTS = 5;
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 2_000;
    // These two events describe their space or proposal fully, so they need no import.
    private static final String SPACE_CREATED = "space.created.v1";
    private static final String PROPOSAL_PUBLISHED = "proposal.published.v1";
    // Mail requests from before the installation are applied too: no other service sends mail.
    private static final String MAIL_REQUESTED = "mail.requested.v1";
    // Statuses of a temporary outage. An older release answers 404 until it is upgraded.
    private static final Set<Integer> OUTAGE_STATUSES = Set.of(404, 429, 502, 503, 504);

    private final Installation installation;
    private final SpaceBackfill spaces;
    private final ProposalBackfill proposals;
    private final EventPayloads payloads;

    EventBackfill(
            Installation installation,
            SpaceBackfill spaces,
            ProposalBackfill proposals,
            EventPayloads payloads) {
        this.installation = installation;
        this.spaces = spaces;
        this.proposals = proposals;
        this.payloads = payloads;
    }

    record Subject(@Nullable UUID spaceId, @Nullable UUID proposalId) {}

    /**
     * Imports the event's space and proposal if needed, and returns whether to apply the event.
     * Events from before the installation are skipped, because the import covers their changes.
     * Blocks while another service is down, so that events stay in order.
     */
    public boolean backfillAndCheckIfNew(ConsumerRecord<String, String> record)
            throws InterruptedException {
        Event event;
        Subject subject;
        try {
            event = Event.from(record);
            subject = payloads.read(event, Subject.class);
        } catch (PoisonEventException _) {
            // An unreadable event is reported when it is applied.
            return true;
        }
        long pause = FIRST_PAUSE_MILLIS;
        long beganNanos = System.nanoTime();
        for (int attempt = 1; ; attempt++) {
            try {
                return backfillAndCheckIfNew(event, subject);
            } catch (RuntimeException e) {
                if (attempt >= MAX_ATTEMPTS && !isOutage(e)) {
                    LOG.errorf(
                            e,
                            "Failed to read what event %s (%s) is about; some people may not be told of it",
                            event.id(),
                            event.type());
                    return true;
                }
                LOG.logf(
                        isOutage(e) ? RetryLog.levelOfOutageSince(beganNanos) : Logger.Level.WARN,
                        "Failed to read what event %s (%s) is about; will retry: %s",
                        event.id(),
                        event.type(),
                        e);
            }
            TimeUnit.MILLISECONDS.sleep(pause);
            pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
        }
    }

    private boolean backfillAndCheckIfNew(Event event, Subject subject) {
        if (event.type().equals(MAIL_REQUESTED)) {
            return true;
        }
        if (!installation.isSinceInstallation(event.occurredAt())) {
            return false;
        }
        UUID spaceId = subject.spaceId();
        if (spaceId != null && !event.type().equals(SPACE_CREATED)) {
            spaces.importIfMissing(spaceId);
        }
        UUID proposalId = subject.proposalId();
        if (proposalId != null && !event.type().equals(PROPOSAL_PUBLISHED)) {
            proposals.importIfMissing(proposalId);
        }
        return true;
    }

    private static boolean isOutage(RuntimeException failure) {
        return failure instanceof WebApplicationException answer
                ? OUTAGE_STATUSES.contains(answer.getResponse().getStatus())
                : RemoteFailure.isCauseOf(failure) || Unavailability.isCauseOf(failure);
    }
}
