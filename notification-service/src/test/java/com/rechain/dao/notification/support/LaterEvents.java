package com.rechain.dao.notification.support;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Sends the events that repeat or undo what a person was told. */
public final class LaterEvents {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final KafkaProbe probe;
    private final UUID spaceId;

    public LaterEvents(UUID spaceId) {
        this.probe = new KafkaProbe(SharedBacking.get());
        this.spaceId = spaceId;
    }

    public void renamed(String name) {
        ofSpace(
                "space.settings-changed.v1",
                Map.of(
                        "slug",
                        "new-slug",
                        "name",
                        name,
                        "visibility",
                        "PRIVATE",
                        "version",
                        1,
                        "changedAt",
                        now()));
    }

    public void requested(UUID userId, String message) {
        ofSpace(
                "member.requested.v1",
                Map.of("userId", userId, "message", message, "requestedAt", now()));
    }

    /** Both events of an admission. */
    public void admitted(UUID userId, UUID by) {
        String at = now();
        ofSpace(
                "membership.changed.v1",
                Map.of(
                        "userId",
                        userId,
                        "role",
                        "MEMBER",
                        "state",
                        "ACTIVE",
                        "weight",
                        "1",
                        "effectiveAt",
                        at,
                        "joined",
                        true));
        ofSpace(
                "member.admitted.v1",
                Map.of("userId", userId, "role", "MEMBER", "admittedBy", by, "admittedAt", at));
    }

    public void banned(UUID userId, UUID by) {
        ofSpace(
                "member.removed.v1",
                Map.of(
                        "userId",
                        userId,
                        "banned",
                        true,
                        "reason",
                        "Has told the press.",
                        "removedBy",
                        by,
                        "removedAt",
                        now()));
    }

    public void replied(
            UUID proposalId, UUID commentId, UUID parentAuthorId, List<String> mentions) {
        send(
                "proposal-events",
                "comment.added.v1",
                proposalId,
                Map.of(
                        "proposalId",
                        proposalId,
                        "commentId",
                        commentId,
                        "authorId",
                        UUID.randomUUID(),
                        "parentId",
                        UUID.randomUUID(),
                        "createdAt",
                        now(),
                        "parentAuthorId",
                        parentAuthorId,
                        "mentions",
                        mentions));
    }

    public void mentionsAdded(UUID proposalId, UUID commentId, List<String> mentions) {
        send(
                "proposal-events",
                "comment.mentions-added.v1",
                proposalId,
                Map.of(
                        "proposalId",
                        proposalId,
                        "commentId",
                        commentId,
                        "authorId",
                        UUID.randomUUID(),
                        "mentions",
                        mentions));
    }

    public void moderated(String action, UUID userId) {
        Map<String, Object> fields =
                new HashMap<>(
                        Map.of(
                                "id",
                                UUID.randomUUID(),
                                "action",
                                action,
                                "moderatorId",
                                UUID.randomUUID(),
                                "userId",
                                userId,
                                "actedAt",
                                now()));
        List.of("proposalId", "commentId", "reason", "mutedUntil")
                .forEach(name -> fields.put(name, null));
        send("proposal-events", "moderation.acted.v1", spaceId, fields);
    }

    public void executed(UUID proposalId) {
        send(
                "proposal-events",
                "proposal.executed.v1",
                proposalId,
                Map.of("proposalId", proposalId, "executedAt", now()));
    }

    private void ofSpace(String type, Map<String, Object> fields) {
        send("user-events", type, spaceId, fields);
    }

    private void send(String topic, String type, UUID key, Map<String, Object> fields) {
        String payload =
                MAPPER.<ObjectNode>valueToTree(fields)
                        .put("spaceId", spaceId.toString())
                        .toString();
        EventContract.assertKept(type, payload);
        probe.send(topic, UUID.randomUUID(), type, key, payload);
    }

    private static String now() {
        return Events.now().toString();
    }
}
