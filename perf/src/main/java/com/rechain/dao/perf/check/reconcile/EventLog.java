package com.rechain.dao.perf.check.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.platform.Sql;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads the events that the services published since the start of a run. */
public final class EventLog {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> TOPICS =
            List.of("user-events", "proposal-events", "voting-events");
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration RELAY_LIMIT = Duration.ofSeconds(60);
    private static final String WAITING =
            "SELECT (SELECT COUNT(*) FROM users.outbox) + (SELECT COUNT(*) FROM proposals.outbox) + (SELECT COUNT(*) FROM voting.outbox)";

    private final Map<String, Object> settings;
    private final Map<TopicPartition, Long> startOffsets;

    private EventLog(Map<String, Object> settings, Map<TopicPartition, Long> startOffsets) {
        this.settings = settings;
        this.startOffsets = startOffsets;
    }

    public static EventLog fromNow(String kafka) {
        Map<String, Object> settings = fromTheStart(kafka).settings;
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings)) {
            return new EventLog(settings, Map.copyOf(consumer.endOffsets(partitions(consumer))));
        }
    }

    public static EventLog fromTheStart(String kafka) {
        return new EventLog(
                Map.of(
                        "bootstrap.servers",
                        kafka,
                        "key.deserializer",
                        ByteArrayDeserializer.class.getName(),
                        "value.deserializer",
                        ByteArrayDeserializer.class.getName(),
                        "enable.auto.commit",
                        "false",
                        "auto.offset.reset",
                        "earliest"),
                Map.of());
    }

    /**
     * Waits until all outboxes are empty and returns all events since the start.
     *
     * @throws IllegalStateException when the outboxes are not empty within a minute
     */
    public List<Event> awaitAllEvents(Connection primary) {
        if (!Await.until(RELAY_LIMIT, () -> Sql.on(primary).queryLong(WAITING) == 0)) {
            throw new IllegalStateException(
                    "%d events are still in the outboxes a minute after the run"
                            .formatted(Sql.on(primary).queryLong(WAITING)));
        }
        List<Event> events = new ArrayList<>();
        read(record -> event(record).ifPresent(events::add));
        return events;
    }

    /** Reads all records from this log's start offsets to the current end of the topics. */
    public void read(Consumer<ConsumerRecord<byte[], byte[]>> reader) {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings)) {
            List<TopicPartition> partitions = partitions(consumer);
            Map<TopicPartition, Long> end = consumer.endOffsets(partitions);
            consumer.assign(partitions);
            partitions.forEach(partition ->
                    consumer.seek(partition, startOffsets.getOrDefault(partition, 0L)));
            while (partitions.stream()
                    .anyMatch(partition ->
                            consumer.position(partition) < end.getOrDefault(partition, 0L))) {
                consumer.poll(POLL).forEach(reader);
            }
        }
    }

    private static List<TopicPartition> partitions(KafkaConsumer<byte[], byte[]> consumer) {
        return TOPICS.stream()
                .flatMap(topic ->
                        Optional.ofNullable(consumer.partitionsFor(topic)).stream()
                                .flatMap(List::stream))
                .map(info -> new TopicPartition(info.topic(), info.partition()))
                .toList();
    }

    private static Optional<Event> event(ConsumerRecord<byte[], byte[]> record) {
        String type = header(record, "event-type");
        return switch (type) {
            case "user.registered.v1" -> eventOf(record, type, "userId");
            case "proposal.published.v1",
                    "electorate.ready.v1",
                    "proposal.started.v1",
                    "result.certified.v1",
                    "proposal.concluded.v1" ->
                    eventOf(record, type, "proposalId");
            case "ballot.recorded.v1" -> eventOf(record, type, "proposalId", "voterId", "revision");
            default -> Optional.empty();
        };
    }

    private static Optional<Event> eventOf(
            ConsumerRecord<byte[], byte[]> record, String type, String... fields) {
        try {
            JsonNode payload = JSON.readTree(record.value());
            String effect =
                    String.join(
                            "/",
                            Stream.of(fields).map(field -> payload.path(field).asText()).toList());
            return Optional.of(new Event(type, header(record, "event-id"), effect));
        } catch (IOException e) {
            throw new IllegalStateException("an event is not JSON: " + e.getMessage(), e);
        }
    }

    private static String header(ConsumerRecord<byte[], byte[]> record, String name) {
        Header header = record.headers().lastHeader(name);
        return header == null ? "" : new String(header.value(), StandardCharsets.UTF_8);
    }
}
