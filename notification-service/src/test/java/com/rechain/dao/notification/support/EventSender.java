package com.rechain.dao.notification.support;

import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.folder.DaoRoot;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/** Checks an event against its contract, and sends it to Kafka. */
final class EventSender {
    static final String USERS = "user-events";
    static final String PROPOSALS = "proposal-events";
    static final String ZEROS = "0".repeat(64);

    private final KafkaProbe probe = new KafkaProbe(SharedBacking.get());

    UUID send(String topic, String type, UUID key, String payload) {
        UUID eventId = UUID.randomUUID();
        send(topic, eventId, type, key, payload);
        return eventId;
    }

    /** An event that happened at {@code at}. */
    void sendFrom(Instant at, String topic, String type, UUID key, String payload) {
        EventContract.assertKept(type, payload);
        probe.send(
                topic,
                key.toString(),
                payload,
                Map.of(
                        "event-id",
                        UUID.randomUUID().toString(),
                        "event-type",
                        type,
                        "occurred-at",
                        at.toString()));
    }

    void send(String topic, UUID eventId, String type, UUID key, String payload) {
        if (Files.exists(
                DaoRoot.path().resolve("contracts/events").resolve(type + ".schema.json"))) {
            EventContract.assertKept(type, payload);
        }
        probe.send(topic, eventId, type, key, payload);
    }
}
