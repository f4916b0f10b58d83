package com.rechain.dao.proposal.proposal.lifecycle.voting;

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
 * Relays to the topic proposal-events that a ballot was cast with a personal link, so that
 * notification-service can confirm it without reading the events of all ballots.
 */
@ApplicationScoped
public class LinkBallotEventHandler implements EventHandler {
    private final Outbox outbox;
    private final EventPayloads payloads;

    LinkBallotEventHandler(Outbox outbox, EventPayloads payloads) {
        this.outbox = outbox;
        this.payloads = payloads;
    }

    /** The payload of both the received and the relayed event. */
    record LinkBallot(
            @Nullable UUID proposalId,
            @Nullable UUID spaceId,
            @Nullable UUID voterId,
            @Nullable Instant castAt) {}

    @Override
    public Set<String> types() {
        return Set.of("ballot.cast-by-link.v1");
    }

    @Override
    public void handle(Event event) {
        LinkBallot ballot = payloads.read(event, LinkBallot.class);
        UUID proposalId = required(ballot.proposalId(), "proposalId");
        outbox.append("proposal.voted-by-link.v1", proposalId, ballot);
    }
}
