package com.rechain.dao.voting.box.intake;

import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.domain.proposalservice.ProposalPublished;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxCancellation;
import com.rechain.dao.voting.box.BoxCreation;
import com.rechain.dao.voting.box.BoxPublished;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.kind.PublicationOrder;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Creates the box of a published proposal, and cancels the box of a canceled one. If the hash of
 * the rules differs from the published one, no box is created: the event goes to the dead letters,
 * and a counter with an alarm rises.
 */
@ApplicationScoped
public class ProposalEventHandler implements EventHandler {
    private static final String PUBLISHED = "proposal.published.v1";
    private static final String CANCELED = "proposal.canceled.v1";
    private static final String VETOED = "proposal.vetoed.v1";

    private final Primary primary;
    private final PublicationOrder order;
    private final Invalidations invalidations;
    private final EventPayloads payloads;
    private final Counter refusedCounter;
    private final jakarta.enterprise.event.Event<BoxPublished> publishedEvents;

    ProposalEventHandler(
            Primary primary,
            PublicationOrder order,
            Invalidations invalidations,
            EventPayloads payloads,
            MeterRegistry metrics,
            jakarta.enterprise.event.Event<BoxPublished> publishedEvents) {
        this.publishedEvents = publishedEvents;
        this.primary = primary;
        this.order = order;
        this.invalidations = invalidations;
        this.payloads = payloads;
        refusedCounter = metrics.counter("dao.boxes.refused");
    }

    record ProposalCanceled(UUID proposalId, UUID canceledBy) {}

    record ProposalVetoed(UUID proposalId) {}

    @Override
    public Set<String> types() {
        return Set.of(PUBLISHED, CANCELED, VETOED);
    }

    /**
     * Prepares a publication outside its transaction: fetches and logs the vote's meeting, if any.
     * Returns true, which skips the event, only for a vote of a deleted meeting rehearsal.
     */
    @Override
    public boolean handleWithoutTransaction(Event event) {
        if (event.type().equals(PUBLISHED)) {
            ProposalPublished published = payloads.read(event, ProposalPublished.class);
            if (order.isDeleted(published)) {
                return true;
            }
            order.beforePublishing(published);
        }
        return false;
    }

    @Override
    public void handle(Event event) {
        if (event.type().equals(PUBLISHED)) {
            ProposalPublished published = payloads.read(event, ProposalPublished.class);
            Box box = box(published);
            primary.call(connection -> BoxCreation.store(connection, box, published));
            publishedEvents.fire(new BoxPublished(box, published.weightDecimals()));
        } else if (event.type().equals(VETOED)) {
            UUID proposalId = payloads.read(event, ProposalVetoed.class).proposalId();
            primary.call(c -> BoxRows.markStopped(c, proposalId, "VETOED"));
        } else {
            ProposalCanceled canceled = payloads.read(event, ProposalCanceled.class);
            UUID proposalId = canceled.proposalId();
            primary.call(connection ->
                    BoxCancellation.cancel(connection, proposalId, canceled.canceledBy()));
            primary.call(c -> BoxRows.markStopped(c, proposalId, "CANCELED"));
            invalidations.afterCommit(List.of(VoteChanges.tag(proposalId)));
        }
    }

    private Box box(ProposalPublished published) {
        return switch (BoxCreation.check(published)) {
            case Parsed.Accepted<Box>(Box box) -> box;
            case Parsed.Refused<Box>(var faults) -> {
                refusedCounter.increment();
                throw new PoisonEventException(faults.getFirst().message());
            }
        };
    }
}
