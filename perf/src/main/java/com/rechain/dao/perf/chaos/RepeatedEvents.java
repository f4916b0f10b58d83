package com.rechain.dao.perf.chaos;

import com.rechain.dao.perf.check.reconcile.EventLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Resends every event with its id, like an outbox relay that crashed before marking it sent. */
final class RepeatedEvents {
    private RepeatedEvents() {}

    static void send(String kafka) {
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", kafka),
                        new ByteArraySerializer(),
                        new ByteArraySerializer())) {
            List<ProducerRecord<byte[], byte[]>> copies = new ArrayList<>();
            EventLog.fromTheStart(kafka)
                    .read(event ->
                            copies.add(
                                    new ProducerRecord<>(
                                            event.topic(),
                                            event.partition(),
                                            event.key(),
                                            event.value(),
                                            event.headers())));
            copies.stream().map(producer::send).toList().forEach(RepeatedEvents::await);
        }
    }

    private static void await(Future<?> sending) {
        try {
            sending.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException("Failed to send an event again", e);
        }
    }
}
