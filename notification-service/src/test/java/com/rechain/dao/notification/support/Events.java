package com.rechain.dao.notification.support;

import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeMeeting;
import com.rechain.dao.test.folder.DaoRoot;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Sends the events of the other services to Kafka. Each method returns the id of its event. */
public final class Events {
    private static final String USERS = "user-events";
    private static final String PROPOSALS = "proposal-events";
    private static final String ZEROS = "0".repeat(64);

    private final KafkaProbe probe = new KafkaProbe(SharedBacking.get());

    public UUID spaceCreated(UUID spaceId, UUID ownerId, String name) {
        return send(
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
        return send(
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
        return send(
                USERS,
                "member.removed.v1",
                spaceId,
                """
                {"spaceId":"%s","userId":"%s","banned":false,"reason":"Spam.","removedBy":"%s","removedAt":"%s"}\
                """
                        .formatted(spaceId, userId, UUID.randomUUID(), now()));
    }

    private UUID membership(UUID spaceId, UUID userId, String role, String state, boolean joined) {
        return send(
                USERS,
                "membership.changed.v1",
                spaceId,
                """
                {"spaceId":"%s","userId":"%s","role":"%s","state":"%s","weight":"1","effectiveAt":"%s","joined":%s}\
                """
                        .formatted(spaceId, userId, role, state, now(), joined));
    }

    /** A comment was reported, at an instant that can be in the past. */
    public void reported(UUID proposalId, UUID spaceId, UUID reporterId, Instant at) {
        String payload =
                """
                {"proposalId":"%s","spaceId":"%s","commentId":"%s","authorId":"%s","reporterId":"%s","reportedAt":"%s"}\
                """
                        .formatted(
                                proposalId,
                                spaceId,
                                UUID.randomUUID(),
                                UUID.randomUUID(),
                                reporterId,
                                at);
        sendFrom(at, PROPOSALS, "comment.reported.v1", proposalId, payload);
    }

    public UUID invited(UUID spaceId, UUID userId, UUID by, String message) {
        return invited(spaceId, userId, by, message, null);
    }

    /** An invitation that can be accepted by a link, or by none if {@code linkId} is null. */
    public UUID invited(UUID spaceId, UUID userId, UUID by, String message, UUID linkId) {
        return send(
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
        return send(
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
        return send(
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
        return send(
                USERS,
                "delegation.changed.v1",
                spaceId,
                """
                {"spaceId":"%s","delegatorId":"%s","scope":{"kind":"SPACE"},"delegates":[%s],"effectiveAt":"%s"}\
                """
                        .formatted(spaceId, from, delegates, now()));
    }

    /** The account was closed, so its names are placeholders. */
    public UUID accountClosed(UUID userId) {
        return send(
                USERS,
                "user.updated.v1",
                userId,
                """
                {"userId":"%s","handle":"deleted-%s","displayName":"Deleted account","updatedAt":"%s"}\
                """
                        .formatted(userId, userId.toString().substring(24), now()));
    }

    /** A mail with a link, or without one if {@code linkId} is null. */
    public void mailRequested(String kind, UUID linkId, String address, String locale) {
        mailRequested(kind, linkId, address, locale, now());
    }

    /** The same at {@code at}. */
    public void mailRequested(String kind, UUID linkId, String address, String locale, Instant at) {
        String link = linkId == null ? "null" : "\"" + linkId + "\"";
        sendFrom(
                at,
                USERS,
                "mail.requested.v1",
                UUID.randomUUID(),
                """
                {"mailId":"%s","linkId":%s,"kind":"%s","address":"%s","accountId":null,"locale":"%s",\
                "values":{"displayName":"Ada <b>"},"requestedAt":"%s","expiresAt":"%s"}\
                """
                        .formatted(UUID.randomUUID(), link, kind, address, locale, at, inHours(1)));
    }

    public void ofMeeting(String type, FakeMeeting meeting) {
        send(PROPOSALS, type, meeting.id(), meeting.event());
    }

    public void stepOfMeeting(String step, FakeMeeting meeting) {
        send(
                PROPOSALS,
                "meeting.changed.v1",
                meeting.id(),
                "{\"step\":\"" + step + "\"," + meeting.event().substring(1));
    }

    public void proxyEntered(UUID meetingId, UUID spaceId, UUID giverId, UUID holderId) {
        send(
                PROPOSALS,
                "meeting.proxy-announced.v1",
                meetingId,
"""
{"meetingId":"%s","spaceId":"%s","giverId":"%s","holderId":"%s","holds":true,"byOfficer":true,"at":"%s"}\
"""
                        .formatted(meetingId, spaceId, giverId, holderId, now()));
    }

    public void meetingLinkUsed(UUID meetingId, UUID spaceId, UUID userId, boolean byLetter) {
        send(
                USERS,
                "meeting.link-used.v1",
                userId,
"""
{"meetingId":"%s","spaceId":"%s","userId":"%s","byLetter":%b,"usedAt":"%s"}\
"""
                        .formatted(meetingId, spaceId, userId, byLetter, now()));
    }

    /** A vote of a meeting in a hall was opened. */
    public void publishedInMeeting(UUID id, UUID spaceId, UUID chairId) {
        published(
                id,
                spaceId,
                chairId,
                "An item",
                inHours(2),
                "",
"""
,"meeting":{"meetingId":"%1$s","itemId":"%1$s","amendmentId":null,"kind":"FIRST","form":"HALL","inNotice":true,"heldAt":null,"excluded":[]}\
"""
                        .formatted(UUID.randomUUID()));
    }

    public UUID published(UUID id, UUID spaceId, UUID authorId, String title, Instant endsAt) {
        return published(id, spaceId, authorId, title, endsAt, "", "");
    }

    /** A proposal on which the holders of a token vote. */
    public void publishedByToken(UUID id, UUID spaceId, UUID authorId, String title) {
        String token =
                """
                ,"token":{"chainId":"1","contract":"0x%s","decimals":"18","weightDecimals":"2","minimum":"0",\
                "excluded":[],"delegation":"TOKEN","leadSeconds":"1800"}\
                """;
        published(id, spaceId, authorId, title, inHours(12), token.formatted("a".repeat(40)), "");
    }

    private UUID published(
            UUID id,
            UUID spaceId,
            UUID authorId,
            String title,
            Instant endsAt,
            String moreRules,
            String moreFields) {
        return send(
                PROPOSALS,
                "proposal.published.v1",
                id,
                """
                {"proposalId":"%s","spaceId":"%s","number":7,"authorId":"%s","title":"%s","kind":"STANDARD","system":"basic",\
                "choices":["For","Against"],"rules":{"system":"basic","quorum":{"base":"CAST","comparison":"GE","amount":"0"},\
                "changeOfVote":"UNTIL_LAST","visibility":"PUBLIC_LIVE","ties":"DEFEAT"%s},"rulesHash":"%s","startsAt":"%s",\
                "endsAt":"%s","publishedAt":"%s"%s}\
                """
                        .formatted(
                                id,
                                spaceId,
                                authorId,
                                title,
                                moreRules,
                                ZEROS,
                                now(),
                                endsAt,
                                now(),
                                moreFields));
    }

    public UUID started(UUID id, UUID spaceId, Instant startedAt) {
        UUID eventId = UUID.randomUUID();
        started(eventId, id, spaceId, startedAt);
        return eventId;
    }

    /** The same event again, as Kafka may deliver it. */
    public void started(UUID eventId, UUID id, UUID spaceId, Instant startedAt) {
        send(
                PROPOSALS,
                eventId,
                "proposal.started.v1",
                id,
                "{\"proposalId\":\"%s\",\"spaceId\":\"%s\",\"startedAt\":\"%s\"}"
                        .formatted(id, spaceId, startedAt));
    }

    public UUID withdrawn(UUID id, UUID spaceId, int choice, String candidate, Instant at) {
        return send(
                PROPOSALS,
                "proposal.candidate-withdrawn.v1",
                id,
                """
                {"proposalId":"%s","spaceId":"%s","choice":%d,"candidate":"%s","changeable":true,"withdrawnAt":"%s"}\
                """
                        .formatted(id, spaceId, choice, candidate, at));
    }

    public UUID extended(UUID id, UUID spaceId, Instant endsAt) {
        return send(
                PROPOSALS,
                "proposal.extended.v1",
                id,
                """
                {"proposalId":"%s","spaceId":"%s","endsAt":"%s","reason":"EXTENDED","movedAt":"%s"}\
                """
                        .formatted(id, spaceId, endsAt, now()));
    }

    public UUID canceled(UUID id, UUID spaceId, UUID by, String reason) {
        return send(
                PROPOSALS,
                "proposal.canceled.v1",
                id,
                """
                {"proposalId":"%s","spaceId":"%s","canceledBy":"%s","reason":"%s","canceledAt":"%s"}\
                """
                        .formatted(id, spaceId, by, reason, now()));
    }

    /** The two events that a vote of a rehearsal has. */
    public void rehearsed(UUID id, UUID spaceId, UUID chairId) {
        published(
                id,
                spaceId,
                chairId,
                "An item",
                inHours(2),
                "",
"""
,"meeting":{"meetingId":"%1$s","itemId":"%1$s","amendmentId":null,"kind":"FIRST","form":"HALL","inNotice":true,"heldAt":null,"excluded":[],"rehearsal":true}\
"""
                        .formatted(UUID.randomUUID()));
        send(
                PROPOSALS,
                "proposal.canceled.v1",
                id,
"""
{"proposalId":"%s","spaceId":"%s","canceledBy":"%s","reason":"Over.","canceledAt":"%s","rehearsal":true}\
"""
                        .formatted(id, spaceId, chairId, now()));
    }

    public UUID concluded(UUID id, UUID spaceId, String outcome) {
        return send(
                PROPOSALS,
                "proposal.concluded.v1",
                id,
                """
                {"proposalId":"%s","spaceId":"%s","outcome":"%s","concludedAt":"%s"}\
                """
                        .formatted(id, spaceId, outcome, now()));
    }

    /** A ballot was cast with the link of a mail. */
    public UUID votedByLink(UUID id, UUID spaceId, UUID voterId, Instant castAt) {
        return send(
                PROPOSALS,
                "proposal.voted-by-link.v1",
                id,
                "{\"proposalId\":\"%s\",\"spaceId\":\"%s\",\"voterId\":\"%s\",\"castAt\":\"%s\"}"
                        .formatted(id, spaceId, voterId, castAt));
    }

    public UUID askedToOpen(UUID id, UUID spaceId, UUID trusteeId) {
        return send(
                PROPOSALS,
                "trustees.asked.v1",
                id,
                """
                {"spaceId":"%s","task":"OPEN","userIds":["%s"],"proposalId":"%s"}\
                """
                        .formatted(spaceId, trusteeId, id));
    }

    public UUID executionFailed(UUID id, UUID spaceId, String detail) {
        return send(
                PROPOSALS,
                "proposal.execution-failed.v1",
                id,
                """
                {"proposalId":"%s","spaceId":"%s","action":1,"detail":"%s","failedAt":"%s"}\
                """
                        .formatted(id, spaceId, detail, now()));
    }

    /** A comment that replies to one of {@code parentAuthorId} and mentions these handles. */
    public UUID commented(
            UUID proposalId,
            UUID spaceId,
            UUID authorId,
            UUID parentAuthorId,
            List<String> mentions) {
        return send(
                PROPOSALS,
                "comment.added.v1",
                proposalId,
                """
                {"proposalId":"%s","commentId":"%s","authorId":"%s","parentId":"%s","createdAt":"%s","spaceId":"%s",\
                "parentAuthorId":"%s","mentions":[%s]}\
                """
                        .formatted(
                                proposalId,
                                UUID.randomUUID(),
                                authorId,
                                UUID.randomUUID(),
                                now(),
                                spaceId,
                                parentAuthorId,
                                mentions.stream()
                                        .map(handle -> "\"" + handle + "\"")
                                        .collect(Collectors.joining(","))));
    }

    public static Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.MICROS);
    }

    public static Instant inHours(long hours) {
        return now().plus(hours, ChronoUnit.HOURS);
    }

    private UUID send(String topic, String type, UUID key, String payload) {
        UUID eventId = UUID.randomUUID();
        send(topic, eventId, type, key, payload);
        return eventId;
    }

    /** An event that happened at {@code at}. */
    private void sendFrom(Instant at, String topic, String type, UUID key, String payload) {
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

    private void send(String topic, UUID eventId, String type, UUID key, String payload) {
        if (Files.exists(
                DaoRoot.path().resolve("contracts/events").resolve(type + ".schema.json"))) {
            EventContract.assertKept(type, payload);
        }
        probe.send(topic, eventId, type, key, payload);
    }
}
