package com.rechain.dao.backup.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.backup.BackupException;
import com.rechain.dao.backup.database.InsertStatements;
import com.rechain.dao.backup.database.InsertStatements.Value;
import com.rechain.dao.backup.database.SqlLiterals;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import net.jpountz.xxhash.XXHashFactory;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads events from Kafka and writes them as INSERT statements for the outbox that they came from.
 */
final class OutboxDump {
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(30);
    private static final List<String> COLUMNS =
            List.of(
                    "aggregate_id",
                    "lane",
                    "event_id",
                    "type",
                    "occurred_at",
                    "traceparent",
                    "payload");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS").withZone(ZoneOffset.UTC);

    private final Map<String, Object> settings;
    private final Map<TopicPartition, UnreadEvents.Range> ranges;

    OutboxDump(Map<String, Object> settings, Map<TopicPartition, UnreadEvents.Range> ranges) {
        this.settings = new HashMap<>(settings);
        this.settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        this.settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        this.ranges = Map.copyOf(ranges);
    }

    /** Writes the statements, and returns the number of events. */
    long write(OutputStream out) throws IOException {
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        try (KafkaConsumer<byte[], byte[]> kafka = new KafkaConsumer<>(settings, bytes, bytes);
                InsertStatements rows = new InsertStatements(out, "outbox", COLUMNS)) {
            kafka.assign(ranges.keySet());
            ranges.forEach((partition, range) -> kafka.seek(partition, range.begin()));
            long count = 0;
            while (!isComplete(kafka)) {
                ConsumerRecords<byte[], byte[]> batch = kafka.poll(POLL_TIMEOUT);
                if (batch.isEmpty() && !isComplete(kafka)) {
                    throw new BackupException("Kafka does not deliver the events that it has.");
                }
                for (ConsumerRecord<byte[], byte[]> event : batch) {
                    if (isInRange(event) && isValidEvent(event)) {
                        rows.add(row(event));
                        count++;
                    }
                }
            }
            return count;
        }
    }

    private boolean isComplete(KafkaConsumer<byte[], byte[]> kafka) {
        return ranges.entrySet().stream()
                .allMatch(range -> kafka.position(range.getKey()) >= range.getValue().end());
    }

    private boolean isInRange(ConsumerRecord<byte[], byte[]> event) {
        UnreadEvents.Range range = ranges.get(new TopicPartition(event.topic(), event.partition()));
        return range != null && event.offset() < range.end();
    }

    /** Whether the record is a valid event. The services skip other records, too. */
    private static boolean isValidEvent(ConsumerRecord<byte[], byte[]> event) {
        return event.key() != null
                && event.value() != null
                && header(event, "event-id") != null
                && header(event, "event-type") != null
                && header(event, "occurred-at") != null;
    }

    private static List<Value> row(ConsumerRecord<byte[], byte[]> event) {
        byte[] aggregate = id(event.key());
        byte[] trace = header(event, "traceparent");
        return List.of(
                out -> SqlLiterals.writeBytes(aggregate, out),
                out -> out.write(Integer.toString(lane(aggregate)).getBytes(UTF_8)),
                out -> SqlLiterals.writeBytes(id(required(event, "event-id")), out),
                out -> SqlLiterals.writeText(required(event, "event-type"), out),
                out -> SqlLiterals.writeText(time(required(event, "occurred-at")), out),
                out -> {
                    if (trace == null) {
                        out.write("NULL".getBytes(UTF_8));
                    } else {
                        SqlLiterals.writeText(trace, out);
                    }
                },
                out -> SqlLiterals.writeText(event.value(), out));
    }

    /**
     * The outbox lane (one of 16 shards) of an aggregate. Must match {@code ShardSlot} in the
     * services, because events stay in order only within a lane.
     */
    static int lane(byte[] aggregate) {
        long hash =
                XXHashFactory.fastestJavaInstance()
                        .hash64()
                        .hash(aggregate, 0, aggregate.length, 0);
        return Integer.reverse((int) (hash >>> 4) & 0xF) >>> (Integer.SIZE - 4);
    }

    private static byte[] id(byte[] text) {
        UUID id = UUID.fromString(new String(text, UTF_8));
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }

    private static byte[] time(byte[] text) {
        return TIME.format(Instant.parse(new String(text, UTF_8))).getBytes(UTF_8);
    }

    private static byte[] required(ConsumerRecord<byte[], byte[]> event, String name) {
        byte[] value = header(event, name);
        if (value == null) {
            throw new IllegalArgumentException("no header " + name);
        }
        return value;
    }

    private static byte @Nullable [] header(ConsumerRecord<byte[], byte[]> event, String name) {
        Header header = event.headers().lastHeader(name);
        return header == null ? null : header.value();
    }
}
