package com.rechain.dao.notification.support;

import static com.rechain.dao.notification.support.EventSender.PROPOSALS;
import static com.rechain.dao.notification.support.Events.now;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** Sends the events of comments. */
public final class CommentEvents {
    private final EventSender sender;

    CommentEvents(EventSender sender) {
        this.sender = sender;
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
        sender.sendFrom(at, PROPOSALS, "comment.reported.v1", proposalId, payload);
    }

    /** A comment that replies to one of {@code parentAuthorId} and mentions these handles. */
    public UUID commented(
            UUID proposalId,
            UUID spaceId,
            UUID authorId,
            UUID parentAuthorId,
            List<String> mentions) {
        return sender.send(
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
}
