package com.rechain.dao.notification.support;

import static com.rechain.dao.notification.support.EventSender.USERS;
import static com.rechain.dao.notification.support.EventSender.ZEROS;
import static com.rechain.dao.notification.support.Events.inHours;
import static com.rechain.dao.notification.support.Events.now;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** Sends the events of spaces and their members. */
public final class SpaceEvents {
    private final EventSender sender;

    SpaceEvents(EventSender sender) {
        this.sender = sender;
    }

    public UUID spaceCreated(UUID spaceId, UUID ownerId, String name) {
        return sender.send(
                USERS,
                "space.created.v1",
                spaceId,
                """
                {"spaceId":"%s","slug":"space-%s","name":"%s","visibility":"PUBLIC","ownerId":"%s","createdAt":"%s"}\
                """
                        .formatted(
                                spaceId, spaceId.toString().substring(24), name, ownerId, now()));
    }

    /** A member's role or state has changed. */
    public UUID membership(UUID spaceId, UUID userId, String role, String state) {
        return membership(spaceId, userId, role, state, false);
    }

    public UUID joined(UUID spaceId, UUID userId) {
        return membership(spaceId, userId, "MEMBER", "ACTIVE", true);
    }

    /** A member with a weight of 1,250.5 has got a role and a weight, with two decimals. */
    public UUID changed(UUID spaceId, UUID userId, UUID changedBy, String role, String weight) {
        return sender.send(
                USERS,
                "membership.changed.v1",
                spaceId,
                """
                {"spaceId":"%s","userId":"%s","role":"%s","state":"ACTIVE","weight":"%s","effectiveAt":"%s","joined":false,
                "before":{"role":"MEMBER","weight":"125050","weightDecimals":2,"changedBy":"%s"}}\
                """
                        .formatted(spaceId, userId, role, weight, now(), changedBy));
    }

    public UUID excluded(UUID spaceId, UUID userId) {
        return sender.send(
                USERS,
                "member.removed.v1",
                spaceId,
                """
                {"spaceId":"%s","userId":"%s","banned":false,"reason":"Spam.","removedBy":"%s","removedAt":"%s"}\
                """
                        .formatted(spaceId, userId, UUID.randomUUID(), now()));
    }

    private UUID membership(UUID spaceId, UUID userId, String role, String state, boolean joined) {
        return sender.send(
                USERS,
                "membership.changed.v1",
                spaceId,
                """
                {"spaceId":"%s","userId":"%s","role":"%s","state":"%s","weight":"1","effectiveAt":"%s","joined":%s}\
                """
                        .formatted(spaceId, userId, role, state, now(), joined));
    }

    public UUID invited(UUID spaceId, UUID userId, UUID by, String message) {
        return invited(spaceId, userId, by, message, null);
    }

    /** An invitation that can be accepted by a link, or by none if {@code linkId} is null. */
    public UUID invited(UUID spaceId, UUID userId, UUID by, String message, UUID linkId) {
        return sender.send(
                USERS,
                "member.invited.v1",
                spaceId,
                """
                {"spaceId":"%s","invitationId":"%s","userId":"%s","role":"MEMBER","message":"%s","invitedBy":"%s",\
                "invitedAt":"%s","expiresAt":"%s","linkId":%s}\
                """
                        .formatted(
                                spaceId,
                                UUID.randomUUID(),
                                userId,
                                message,
                                by,
                                now(),
                                inHours(99),
                                linkId == null ? "null" : "\"" + linkId + "\""));
    }

    /** A request to join was refused. */
    public UUID refused(UUID spaceId, UUID userId, UUID by) {
        return sender.send(
                USERS,
                "member.refused.v1",
                spaceId,
                """
                {"spaceId":"%s","userId":"%s","refusedBy":"%s","refusedAt":"%s"}\
                """
                        .formatted(spaceId, userId, by, now()));
    }

    /** The votes of the space end in this time zone. */
    public UUID endsVotesIn(UUID spaceId, int version, String timeZone) {
        return sender.send(
                USERS,
                "space.governance-changed.v1",
                spaceId,
                """
                {"spaceId":"%s","version":%d,"sha256":"%s","setAt":"%s","settings":{"proposing":{"role":"MEMBER","threshold":"0"},\
                "signOffs":{"count":0,"role":"ADMIN"},"timelock":{"challengeSeconds":0,"minDelaySeconds":0,"graceSeconds":1,\
                "vetoRoles":[]},"onlyByProposal":false,"voting":{"timeZone":"%s"}}}\
                """
                        .formatted(spaceId, version, ZEROS, now(), timeZone));
    }

    public UUID delegated(UUID spaceId, UUID from, List<UUID> to) {
        String delegates =
                to.stream()
                        .map("{\"delegateId\":\"%s\",\"basisPoints\":100}"::formatted)
                        .collect(Collectors.joining(","));
        return sender.send(
                USERS,
                "delegation.changed.v1",
                spaceId,
                """
                {"spaceId":"%s","delegatorId":"%s","scope":{"kind":"SPACE"},"delegates":[%s],"effectiveAt":"%s"}\
                """
                        .formatted(spaceId, from, delegates, now()));
    }
}
