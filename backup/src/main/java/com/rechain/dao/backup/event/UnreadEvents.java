package com.rechain.dao.backup.event;

import com.rechain.dao.services.Schema;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Saves the events in Kafka that at least one service has not applied. {@link #recordOffsets}
 * records their offsets while the outbox relays are paused, before the database snapshots begin. So
 * the snapshots include the effects of all earlier events, and their outboxes hold all later ones.
 */
public final class UnreadEvents implements AutoCloseable {
    private final Map<String, Object> settings;
    private final KafkaAdmin kafka;
    private final List<Schema> schemas;
    private final Map<TopicPartition, Range> ranges = new HashMap<>();

    /**
     * A range of offsets in a partition.
     *
     * @param end the offset after the last event
     */
    record Range(long begin, long end) {}

    /**
     * Connects, so that {@link #recordOffsets} takes only a moment.
     *
     * @param settings the properties of the Kafka client
     */
    public UnreadEvents(Map<String, Object> settings, List<Schema> schemas) {
        this.settings = Map.copyOf(settings);
        this.schemas = List.copyOf(schemas);
        this.kafka = new KafkaAdmin(settings);
        kafka.earliestOffsets(kafka.partitions(topics(schemas)));
    }

    public void recordOffsets() {
        Set<TopicPartition> partitions = kafka.partitions(topics(schemas));
        Map<TopicPartition, Long> oldest = kafka.earliestOffsets(partitions);
        Map<TopicPartition, Long> begins = kafka.endOffsets(partitions);
        Map<TopicPartition, Long> ends = Map.copyOf(begins);
        for (Schema reader : schemas) {
            Map<TopicPartition, Long> applied = kafka.committedOffsets(reader);
            for (TopicPartition partition : partitions) {
                if (reader.readTopics().contains(partition.topic())) {
                    // A service without a committed offset starts at the oldest event.
                    long first = oldest.getOrDefault(partition, 0L);
                    long next = Math.max(first, applied.getOrDefault(partition, first));
                    begins.merge(partition, next, Math::min);
                }
            }
        }
        ranges.clear();
        begins.forEach((partition, begin) -> {
            long end = ends.getOrDefault(partition, begin);
            if (begin < end) {
                ranges.put(partition, new Range(begin, end));
            }
        });
    }

    /** Writes a schema's unread events as rows of its outbox. Returns their number. */
    public long write(Schema sender, OutputStream out) throws IOException {
        Map<TopicPartition, Range> own = new HashMap<>(ranges);
        own.keySet().removeIf(part -> !part.topic().equals(sender.topic().orElse("")));
        return own.isEmpty() ? 0 : new OutboxDump(settings, own).write(out);
    }

    static List<String> topics(Collection<Schema> schemas) {
        List<String> topics = new ArrayList<>();
        schemas.forEach(schema -> schema.topic().ifPresent(topics::add));
        return topics;
    }

    @Override
    public void close() {
        kafka.close();
    }
}
