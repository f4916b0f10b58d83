package com.rechain.dao.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends events to Kafka and commits offsets, in place of the services. */
record KafkaTestClient(Map<String, Object> settings, Admin admin) implements AutoCloseable {

    KafkaTestClient(Map<String, Object> settings) {
        this(settings, Admin.create(settings));
    }

    /** Sends an event. Returns its position. */
    long send(String topic, UUID aggregate, String payload)
            throws ExecutionException, InterruptedException {
        StringSerializer text = new StringSerializer();
        try (KafkaProducer<String, String> kafka = new KafkaProducer<>(settings, text, text)) {
            ProducerRecord<String, String> event =
                    new ProducerRecord<>(topic, 0, aggregate.toString(), payload);
            event.headers()
                    .add("event-id", UUID.randomUUID().toString().getBytes(UTF_8))
                    .add("event-type", "space.created.v1".getBytes(UTF_8))
                    .add("occurred-at", "2026-12-24T05:06:07.123456789Z".getBytes(UTF_8));
            return kafka.send(event).get().offset();
        }
    }

    /** Notes that a service has applied all events before {@code next}. */
    void applied(String service, String topic, long next)
            throws ExecutionException, InterruptedException {

        admin.alterConsumerGroupOffsets(
                        service, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(next)))
                .all()
                .get();
    }

    /** Where a service reads on. */
    long next(String service, String topic) throws ExecutionException, InterruptedException {

        return admin.listConsumerGroupOffsets(service)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0))
                .offset();
    }

    @Override
    public void close() {
        admin.close();
    }
}
