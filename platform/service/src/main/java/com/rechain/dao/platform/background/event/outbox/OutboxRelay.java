package com.rechain.dao.platform.background.event.outbox;

import io.agroal.api.AgroalDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Relays the events of the outbox to Kafka, at least once and in order per aggregate. The outbox
 * can be divided among several relays; each part is relayed by one instance of a service at a time.
 * A batch is deleted only after the broker has acknowledged all of it. After a crash in between it
 * is sent again, and consumers skip what they have seen.
 */
@ApplicationScoped
public class OutboxRelay {
    private final OutboxConfig config;
    private final List<ShardRelay> relays;
    private final List<Thread> threads = new ArrayList<>();

    OutboxRelay(
            AgroalDataSource primary,
            EventSender sender,
            OutboxConfig config,
            MeterRegistry metrics) {
        this.config = config;
        relays =
                IntStream.range(0, config.relays())
                        .mapToObj(part -> new ShardRelay(part, primary, sender, config, metrics))
                        .toList();
        metrics.gauge("dao.outbox.oldest.age.seconds", relays, OutboxRelay::oldestAgeSeconds);
    }

    void start(@Observes StartupEvent event) {
        if (config.topic().isPresent()) {
            relays.forEach(relay ->
                    threads.add(
                            Thread.ofPlatform()
                                    .daemon()
                                    .name("outbox-relay-", threads.size())
                                    .start(relay)));
        }
    }

    void stop(@Observes ShutdownEvent event) throws InterruptedException {
        relays.forEach(ShardRelay::stop);
        for (Thread thread : threads) {
            thread.join(config.sendTimeout());
        }
    }

    /** Wakes the relays for events that this process has just committed. */
    void onCommit(List<OutboxMessage> messages) {
        relays.forEach(relay -> relay.onCommit(messages));
    }

    /** Makes the relays query the outbox table in their next round. */
    void requestPoll() {
        relays.forEach(ShardRelay::requestPoll);
    }

    /**
     * Relays one batch of each part that no other instance is relaying. Returns the number of
     * events.
     */
    int relayBatch() throws SQLException, EventSender.NotSent, InterruptedException {
        int count = 0;
        for (ShardRelay relay : relays) {
            count += relay.relayBatch();
        }
        return count;
    }

    private static double oldestAgeSeconds(List<ShardRelay> relays) {
        return relays.stream().mapToDouble(ShardRelay::oldestAgeSeconds).max().orElse(0);
    }
}
