package com.rechain.dao.proposal;

import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sends the events of the other services to Kafka. */
public final class FakeServiceEvents {
    private static final String ZEROS = "0".repeat(64);

    private final KafkaProbe probe = new KafkaProbe(SharedBacking.get());

    /** The electorate of the proposal is frozen; returns the event's id. */
    public UUID electorateReady(UUID proposalId, UUID spaceId, Instant readyAt) {
        String payload =
                """
                {"proposalId":"%s","spaceId":"%s","at":"%s","voters":3,"totalWeight":"15","merkleRoot":"%s","readyAt":"%s"}\
                """
                        .formatted(proposalId, spaceId, readyAt, ZEROS, readyAt);
        EventContract.assertKept("electorate.ready.v1", payload);
        return send("voting-events", "electorate.ready.v1", proposalId, payload);
    }

    /** The result is certified. */
    public UUID certified(UUID proposalId, UUID spaceId, String outcome, Instant certifiedAt) {
        return send(
                "voting-events",
                "result.certified.v1",
                proposalId,
                """
                {"proposalId":"%s","spaceId":"%s","outcome":"%s","result":{},"certifiedAt":"%s"}\
                """
                        .formatted(proposalId, spaceId, outcome, certifiedAt));
    }

    /** The result is a tie of these options. */
    public UUID tied(UUID proposalId, UUID spaceId, List<Integer> options, Instant certifiedAt) {
        return send(
                "voting-events",
                "result.certified.v1",
                proposalId,
                """
                {"proposalId":"%s","spaceId":"%s","outcome":"TIED","result":{"tied":%s},"certifiedAt":"%s"}\
                """
                        .formatted(proposalId, spaceId, options, certifiedAt));
    }

    /** A candidate has withdrawn. */
    public UUID withdrawn(UUID proposalId, UUID spaceId, int choice, UUID enteredBy) {
        String payload =
                """
                {"proposalId":"%s","spaceId":"%s","choice":%d,"enteredBy":"%s","withdrawnAt":"2026-01-01T00:00:00Z"}\
                """
                        .formatted(proposalId, spaceId, choice, enteredBy);
        EventContract.assertKept("candidate.withdrawn.v1", payload);
        return send("voting-events", "candidate.withdrawn.v1", proposalId, payload);
    }

    /** The end of the vote has moved. */
    public UUID windowMoved(
            UUID proposalId, UUID spaceId, Instant endsAt, String reason, Instant movedAt) {
        String payload =
                """
                {"proposalId":"%s","spaceId":"%s","endsAt":"%s","reason":"%s","movedAt":"%s"}\
                """
                        .formatted(proposalId, spaceId, endsAt, reason, movedAt);
        EventContract.assertKept("vote.window-moved.v1", payload);
        return send("voting-events", "vote.window-moved.v1", proposalId, payload);
    }

    /** The settings of the space have changed. */
    public UUID spaceChanged(UUID spaceId, String visibility, long version, Instant changedAt) {
        String payload =
                """
                {"spaceId":"%s","slug":"harbour","name":"Harbour","visibility":"%s","version":%d,"changedAt":"%s"}\
                """
                        .formatted(spaceId, visibility, version, changedAt);
        EventContract.assertKept("space.settings-changed.v1", payload);
        return send("user-events", "space.settings-changed.v1", spaceId, payload);
    }

    /** An operator has closed the space. If {@code reason} is null, it was opened again. */
    public UUID spaceClosed(
            UUID spaceId, @Nullable String reason, long version, Instant changedAt) {
        String payload =
                """
                {"spaceId":"%s","slug":"harbour","name":"Harbour","visibility":"PUBLIC","closedReason":%s,"version":%d,\
                "changedAt":"%s"}\
                """
                        .formatted(
                                spaceId,
                                reason == null ? null : "\"" + reason + "\"",
                                version,
                                changedAt);
        EventContract.assertKept("space.settings-changed.v1", payload);
        return send("user-events", "space.settings-changed.v1", spaceId, payload);
    }

    /** A space was created. */
    public UUID spaceCreated(UUID spaceId, String visibility, UUID ownerId, Instant createdAt) {
        String payload =
                """
                {"spaceId":"%s","slug":"harbour","name":"Harbour","visibility":"%s","ownerId":"%s","createdAt":"%s"}\
                """
                        .formatted(spaceId, visibility, ownerId, createdAt);
        EventContract.assertKept("space.created.v1", payload);
        return send("user-events", "space.created.v1", spaceId, payload);
    }

    /** A moderator has removed a file of the space. */
    public UUID fileRemoved(FileKey file, UUID spaceId, UUID moderatorId, String reason) {
        String payload =
                """
                {"key":"%s","spaceId":"%s","moderatorId":"%s","reason":"%s","removedAt":"2026-01-01T00:00:00Z"}\
                """
                        .formatted(file, spaceId, moderatorId, reason);
        EventContract.assertKept("file.removed.v1", payload);
        return send("media-events", "file.removed.v1", spaceId, payload);
    }

    /** Sends any event, for example a repeated or an invalid one. */
    public void send(String topic, UUID eventId, String type, UUID key, String payload) {
        probe.send(
                topic,
                key.toString(),
                payload,
                Map.of(
                        "event-id",
                        eventId.toString(),
                        "event-type",
                        type,
                        "occurred-at",
                        "2026-01-01T00:00:00Z"));
    }

    private UUID send(String topic, String type, UUID key, String payload) {
        UUID eventId = UUID.randomUUID();
        send(topic, eventId, type, key, payload);
        return eventId;
    }
}
