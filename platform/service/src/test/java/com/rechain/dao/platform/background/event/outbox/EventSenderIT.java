package com.rechain.dao.platform.background.event.outbox;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.telemetry.Tracing;
import com.rechain.dao.test.event.KafkaProbe;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.RepeatedTest;

@QuarkusTest
class EventSenderIT {
    private static final int PARTITIONS = 8;
    private static final int EVENTS_PER_AGGREGATE = 500;

    BackingServices backing;

    /** A broker names itself the leader of a new partition before it accepts writes to it. */
    @RepeatedTest(3)
    void noEventOvertakesAnotherWhileTheBrokerIsBecomingLeader() throws Exception {
        String topic = "new-" + Ids.next();
        List<UUID> aggregates = Stream.generate(Ids::next).limit(PARTITIONS).toList();
        List<OutboxMessage> batch = new ArrayList<>();
        for (int n = 0; n < EVENTS_PER_AGGREGATE; n++) {
            for (UUID id : aggregates) {
                batch.add(
                        new OutboxMessage(
                                Ids.next(), "note.counted.v1", id, Instant.now(), null, "" + n));
            }
        }
        Map<String, Object> broker = Map.of("bootstrap.servers", backing.kafka().address());
        var config =
                new Config(
                        Optional.of(topic), Duration.ZERO, batch.size(), 1, Duration.ofSeconds(40));
        EventSender sender = new EventSender(broker, config, Tracing.off());
        try (Admin admin = Admin.create(broker)) {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1))).all().get();

            sender.send(batch);
        } finally {
            sender.close();
        }

        var sent =
                new KafkaProbe(backing)
                        .all(topic, _ -> true).stream()
                                .collect(
                                        groupingBy(
                                                ConsumerRecord::key,
                                                mapping(
                                                        event -> Integer.valueOf(event.value()),
                                                        toList())));
        assertThat(sent.values())
                .hasSize(PARTITIONS)
                .allSatisfy(
                        numbers -> assertThat(numbers).hasSize(EVENTS_PER_AGGREGATE).isSorted());
    }

    private record Config(
            Optional<String> topic,
            Duration pollEvery,
            int batchSize,
            int relays,
            Duration sendTimeout)
            implements OutboxConfig {}
}
