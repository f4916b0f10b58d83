package com.rechain.dao.notification.routing.intake;

import com.rechain.dao.notification.facts.backfill.EventBackfill;
import com.rechain.dao.platform.background.event.EventDispatcher;
import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.enterprise.context.ApplicationScoped;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/**
 * Receives the events of the other services from Kafka. It runs on worker threads, because the
 * events of a topic must be handled in order. Virtual threads would handle them at the same time.
 */
@ApplicationScoped
public class EventConsumer {
    private final EventBackfill backfill;
    private final EventDispatcher dispatcher;

    EventConsumer(EventBackfill backfill, EventDispatcher dispatcher) {
        this.backfill = backfill;
        this.dispatcher = dispatcher;
    }

    @Incoming("user-events")
    @Blocking
    void onUserEvent(ConsumerRecord<String, String> record) throws InterruptedException {
        apply(record);
    }

    @Incoming("proposal-events")
    @Blocking
    void onProposalEvent(ConsumerRecord<String, String> record) throws InterruptedException {
        apply(record);
    }

    private void apply(ConsumerRecord<String, String> record) throws InterruptedException {
        if (backfill.backfillAndCheckIfNew(record)) {
            dispatcher.dispatch(record);
        }
    }
}
