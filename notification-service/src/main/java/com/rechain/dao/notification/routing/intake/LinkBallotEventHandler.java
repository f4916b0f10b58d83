package com.rechain.dao.notification.routing.intake;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.notification.mail.queue.ClaimedMail;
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
import org.jspecify.annotations.Nullable;

/**
 * Queues the mail that confirms a ballot which was cast with a personal link. It is a security
 * notice, so the preferences of the voter do not apply.
 */
@ApplicationScoped
public class LinkBallotEventHandler implements EventHandler {
    private final MailQueue queue;
    private final EventPayloads payloads;

    LinkBallotEventHandler(MailQueue queue, EventPayloads payloads) {
        this.queue = queue;
        this.payloads = payloads;
    }

    record BallotFacts(
            @Nullable UUID proposalId, @Nullable UUID voterId, @Nullable Instant castAt) {}

    @Override
    public Set<String> types() {
        return Set.of("proposal.voted-by-link.v1");
    }

    @Override
    public void handle(Event event) {
        BallotFacts ballot = payloads.read(event, BallotFacts.class);
        Map<String, String> values =
                Map.of(
                        "proposalId",
                        required(ballot.proposalId(), "proposalId").toString(),
                        "castAt",
                        required(ballot.castAt(), "castAt").toString());
        UUID voterId = required(ballot.voterId(), "voterId");
        queue.request(
                new MailRequest(
                        event.id(),
                        ClaimedMail.LINK_BALLOT,
                        voterId,
                        null,
                        null,
                        null,
                        values,
                        null));
    }
}
