package com.rechain.dao.notification.support;

import static com.rechain.dao.notification.support.EventSender.PROPOSALS;
import static com.rechain.dao.notification.support.EventSender.ZEROS;
import static com.rechain.dao.notification.support.Events.inHours;
import static com.rechain.dao.notification.support.Events.now;

import java.time.Instant;
import java.util.UUID;

/** Sends the events of proposals and their votes. */
public final class ProposalEvents {
    private final EventSender sender;

    ProposalEvents(EventSender sender) {
        this.sender = sender;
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

    UUID published(
            UUID id,
            UUID spaceId,
            UUID authorId,
            String title,
            Instant endsAt,
            String moreRules,
            String moreFields) {
        return sender.send(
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
        sender.send(
                PROPOSALS,
                eventId,
                "proposal.started.v1",
                id,
                "{\"proposalId\":\"%s\",\"spaceId\":\"%s\",\"startedAt\":\"%s\"}"
                        .formatted(id, spaceId, startedAt));
    }

    public UUID withdrawn(UUID id, UUID spaceId, int choice, String candidate, Instant at) {
        return sender.send(
                PROPOSALS,
                "proposal.candidate-withdrawn.v1",
                id,
                """
                {"proposalId":"%s","spaceId":"%s","choice":%d,"candidate":"%s","changeable":true,"withdrawnAt":"%s"}\
                """
                        .formatted(id, spaceId, choice, candidate, at));
    }

    public UUID extended(UUID id, UUID spaceId, Instant endsAt) {
        return sender.send(
                PROPOSALS,
                "proposal.extended.v1",
                id,
                """
                {"proposalId":"%s","spaceId":"%s","endsAt":"%s","reason":"EXTENDED","movedAt":"%s"}\
                """
                        .formatted(id, spaceId, endsAt, now()));
    }

    public UUID canceled(UUID id, UUID spaceId, UUID by, String reason) {
        return sender.send(
                PROPOSALS,
                "proposal.canceled.v1",
                id,
                """
                {"proposalId":"%s","spaceId":"%s","canceledBy":"%s","reason":"%s","canceledAt":"%s"}\
                """
                        .formatted(id, spaceId, by, reason, now()));
    }

    public UUID concluded(UUID id, UUID spaceId, String outcome) {
        return sender.send(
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
        return sender.send(
                PROPOSALS,
                "proposal.voted-by-link.v1",
                id,
                "{\"proposalId\":\"%s\",\"spaceId\":\"%s\",\"voterId\":\"%s\",\"castAt\":\"%s\"}"
                        .formatted(id, spaceId, voterId, castAt));
    }

    public UUID askedToOpen(UUID id, UUID spaceId, UUID trusteeId) {
        return sender.send(
                PROPOSALS,
                "trustees.asked.v1",
                id,
                """
                {"spaceId":"%s","task":"OPEN","userIds":["%s"],"proposalId":"%s"}\
                """
                        .formatted(spaceId, trusteeId, id));
    }

    public UUID executionFailed(UUID id, UUID spaceId, String detail) {
        return sender.send(
                PROPOSALS,
                "proposal.execution-failed.v1",
                id,
                """
                {"proposalId":"%s","spaceId":"%s","action":1,"detail":"%s","failedAt":"%s"}\
                """
                        .formatted(id, spaceId, detail, now()));
    }
}
