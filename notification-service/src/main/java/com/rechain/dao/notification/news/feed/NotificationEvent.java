package com.rechain.dao.notification.news.feed;

import com.rechain.dao.notification.news.preference.NotificationKind;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened and becomes a notification for each recipient.
 *
 * @param subjectId identifies what happened. A person is told of a kind and subject only once
 * @param actorId who did it; null if it was no person
 * @param reason what the actor wrote about it; for a withdrawal, the name of the candidate
 * @param linkId the link by which a person can answer it. It is shown in mails only
 */
public record NotificationEvent(
        NotificationKind kind,
        UUID subjectId,
        @Nullable UUID spaceId,
        @Nullable UUID proposalId,
        @Nullable UUID commentId,
        @Nullable UUID actorId,
        @Nullable Variant variant,
        @Nullable String reason,
        @Nullable UUID linkId,
        @Nullable ChangedValue change) {
    private static final int LONGEST_REASON = 500;

    public NotificationEvent {
        reason = reason == null ? null : shortened(reason);
    }

    /** News about a space. */
    public static NotificationEvent ofSpace(NotificationKind kind, UUID subjectId, UUID spaceId) {
        return new NotificationEvent(
                kind, subjectId, spaceId, null, null, null, null, null, null, null);
    }

    /** News about a proposal. */
    public static NotificationEvent ofProposal(
            NotificationKind kind, UUID subjectId, UUID spaceId, UUID proposalId) {
        return new NotificationEvent(
                kind, subjectId, spaceId, proposalId, null, null, null, null, null, null);
    }

    /** Whether a candidate has withdrawn. That concerns voters with a ballot too. */
    public boolean isWithdrawal() {
        return variant == Variant.WITHDRAWAL || variant == Variant.WITHDRAWAL_CHANGEABLE;
    }

    /** This event as another kind of news. */
    public NotificationEvent as(NotificationKind other) {
        return new NotificationEvent(
                other,
                subjectId,
                spaceId,
                proposalId,
                commentId,
                actorId,
                variant,
                reason,
                linkId,
                change);
    }

    /** This event under another subject. */
    public NotificationEvent about(UUID subject) {
        return new NotificationEvent(
                kind,
                subject,
                spaceId,
                proposalId,
                commentId,
                actorId,
                variant,
                reason,
                linkId,
                change);
    }

    public NotificationEvent by(@Nullable UUID actor) {
        return new NotificationEvent(
                kind,
                subjectId,
                spaceId,
                proposalId,
                commentId,
                actor,
                variant,
                reason,
                linkId,
                change);
    }

    public NotificationEvent of(@Nullable Variant exactly) {
        return new NotificationEvent(
                kind,
                subjectId,
                spaceId,
                proposalId,
                commentId,
                actorId,
                exactly,
                reason,
                linkId,
                change);
    }

    public NotificationEvent onComment(UUID comment) {
        return new NotificationEvent(
                kind,
                subjectId,
                spaceId,
                proposalId,
                comment,
                actorId,
                variant,
                reason,
                linkId,
                change);
    }

    public NotificationEvent because(@Nullable String why) {
        return new NotificationEvent(
                kind,
                subjectId,
                spaceId,
                proposalId,
                commentId,
                actorId,
                variant,
                why,
                linkId,
                change);
    }

    public NotificationEvent answeredBy(@Nullable UUID link) {
        return new NotificationEvent(
                kind,
                subjectId,
                spaceId,
                proposalId,
                commentId,
                actorId,
                variant,
                reason,
                link,
                change);
    }

    public NotificationEvent from(String before, String after) {
        return new NotificationEvent(
                kind,
                subjectId,
                spaceId,
                proposalId,
                commentId,
                actorId,
                variant,
                reason,
                linkId,
                new ChangedValue(before, after));
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= LONGEST_REASON
                ? text
                : text.substring(0, text.offsetByCodePoints(0, LONGEST_REASON - 1)) + "…";
    }
}
