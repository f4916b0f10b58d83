package com.rechain.dao.backup.event;

import com.rechain.dao.backup.BackupException;
import com.rechain.dao.services.Schema;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.TopicPartition;

/** Sets the Kafka offsets from which the services consume after a restore. */
public final class ConsumerOffsets implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final KafkaAdmin kafka;
    private final List<Schema> schemas;

    /**
     * @param settings the properties of the Kafka client
     */
    public ConsumerOffsets(Map<String, Object> settings, List<Schema> schemas) {
        this.kafka = new KafkaAdmin(settings);
        this.schemas = List.copyOf(schemas);
    }

    /**
     * Waits until no service is connected. Kafka notices a killed consumer only after a delay.
     *
     * @throws BackupException if a service is still connected after the timeout
     */
    public void awaitNoConsumers() {
        long deadlineNanos = System.nanoTime() + STOP_TIMEOUT.toNanos();
        for (Schema consumer : schemas) {
            while (kafka.isRunning(consumer)) {
                if (System.nanoTime() > deadlineNanos) {
                    throw new BackupException(
                            consumer.service()
                                    + " still runs. Stop the platform before you restore a backup.");
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    /** Tests the permission to set offsets, by setting them to their current values. */
    public void checkPermission() {
        Map<TopicPartition, Long> oldest = kafka.earliestOffsets(partitions());
        for (Schema consumer : Schema.values()) {
            Map<TopicPartition, Long> next = new HashMap<>(oldest);
            next.putAll(kafka.committedOffsets(consumer));
            setOffsets(consumer, next);
        }
    }

    /** Skips all events in Kafka, because they describe changes that the restored data lack. */
    public void skipAll() {
        Map<TopicPartition, Long> ends = kafka.endOffsets(partitions());
        for (Schema consumer : Schema.values()) {
            setOffsets(consumer, ends);
        }
    }

    private Set<TopicPartition> partitions() {
        return kafka.partitions(UnreadEvents.topics(List.of(Schema.values())));
    }

    private void setOffsets(Schema consumer, Map<TopicPartition, Long> positions) {
        Map<TopicPartition, Long> own = new HashMap<>(positions);
        own.keySet().removeIf(part -> !consumer.readTopics().contains(part.topic()));
        if (!own.isEmpty()) {
            kafka.setOffsets(consumer, own);
        }
    }

    @Override
    public void close() {
        kafka.close();
    }
}
