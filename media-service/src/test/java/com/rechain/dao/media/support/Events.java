package com.rechain.dao.media.support;

import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.UUID;

/** Sends the events of the other services to Kafka. */
public final class Events {
    private final KafkaProbe probe = new KafkaProbe(SharedBacking.get());

    /** The visibility of a space has changed. */
    public void settingsChanged(UUID spaceId, String visibility) {
        settingsChanged(spaceId, visibility, now());
    }

    public void settingsChanged(UUID spaceId, String visibility, Instant changedAt) {
        send(
                "user-events",
                "space.settings-changed.v1",
                spaceId,
                """
                {"spaceId":"%s","slug":"a-space","name":"A space","visibility":"%s","version":5,"changedAt":"%s"}\
                """
                        .formatted(spaceId, visibility, changedAt));
    }

    /** A space has got a logo. */
    public void logoChanged(UUID spaceId, String key) {
        send(
                "user-events",
                "space.settings-changed.v1",
                spaceId,
                """
                {"spaceId":"%s","slug":"a-space","name":"A space","logo":"%s","visibility":"PUBLIC","version":6,\
                "changedAt":"%s"}\
                """
                        .formatted(spaceId, key, now()));
    }

    /** A moderator has hidden a comment, or shown it again. */
    public void moderated(UUID spaceId, String action, String fileHash) {
        send(
                "proposal-events",
                "moderation.acted.v1",
                spaceId,
                """
                {"id":"%s","spaceId":"%s","action":"%s","moderatorId":"%s","proposalId":"%s","commentId":"%s",\
                "userId":"%s","reason":"For a test","mutedUntil":null,"actedAt":"%s","fileKeys":["%s"]}\
                """
                        .formatted(
                                UUID.randomUUID(),
                                spaceId,
                                action,
                                UUID.randomUUID(),
                                UUID.randomUUID(),
                                UUID.randomUUID(),
                                UUID.randomUUID(),
                                now(),
                                fileHash));
    }

    /** A person has closed their account. */
    public void accountClosed(UUID userId) {
        send(
                "user-events",
                "user.updated.v1",
                userId,
                "{\"userId\":\"%s\",\"handle\":\"deleted-%s\",\"displayName\":\"Deleted account\",\"updatedAt\":\"%s\"}"
                        .formatted(userId, userId.toString().substring(24), now()));
    }

    private void send(String topic, String type, UUID key, String payload) {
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
                        now().toString()));
    }

    private static Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.MICROS);
    }
}
