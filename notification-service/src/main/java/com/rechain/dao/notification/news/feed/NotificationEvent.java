package com.rechain.dao.notification.news.feed;

import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.news.preference.NotificationKind;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened and becomes a notification for each recipient. Elsewhere called "news".
 *
 * @param subjectId identifies what happened. A person gets one notification per kind and subject
 * @param actorId the person who did it; null if it was not a person
 * @param reason what the actor wrote about it; for a withdrawal, the name of the candidate
 * @param linkId the link with which the recipient accepts an invitation; in mails only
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
    private static final int MAX_REASON_LENGTH = 500;

    public NotificationEvent {
        reason = reason == null ? null : shortened(reason);
    }

    public static NotificationEvent ofSpace(NotificationKind kind, UUID subjectId, UUID spaceId) {
        return new NotificationEvent(
                kind, subjectId, spaceId, null, null, null, null, null, null, null);
    }

    public static NotificationEvent ofProposal(
            NotificationKind kind, UUID subjectId, UUID spaceId, UUID proposalId) {
        return new NotificationEvent(
                kind, subjectId, spaceId, proposalId, null, null, null, null, null, null);
    }

    public static NotificationEvent ofProposal(
            NotificationKind kind, UUID subjectId, KnownProposal proposal) {
        return ofProposal(kind, subjectId, proposal.spaceId(), proposal.id());
    }

    /** Whether a candidate has withdrawn. People who have already voted are notified too. */
    public boolean isWithdrawal() {
        return variant == Variant.WITHDRAWAL || variant == Variant.WITHDRAWAL_CHANGEABLE;
    }

    public NotificationEvent withKind(NotificationKind other) {
        return with(copy -> copy.kind = other);
    }

    public NotificationEvent withSubject(UUID subject) {
        return with(copy -> copy.subjectId = subject);
    }

    public NotificationEvent withActor(@Nullable UUID actor) {
        return with(copy -> copy.actorId = actor);
    }

    public NotificationEvent withVariant(@Nullable Variant exactly) {
        return with(copy -> copy.variant = exactly);
    }

    public NotificationEvent onComment(UUID comment) {
        return with(copy -> copy.commentId = comment);
    }

    public NotificationEvent withReason(@Nullable String why) {
        return with(copy -> copy.reason = why);
    }

    public NotificationEvent withLink(@Nullable UUID link) {
        return with(copy -> copy.linkId = link);
    }

    public NotificationEvent withChange(String before, String after) {
        return with(copy -> copy.change = new ChangedValue(before, after));
    }

    private NotificationEvent with(Consumer<Copy> edit) {
        Copy copy = new Copy();
        edit.accept(copy);
        return new NotificationEvent(
                copy.kind,
                copy.subjectId,
                spaceId,
                proposalId,
                copy.commentId,
                copy.actorId,
                copy.variant,
                copy.reason,
                copy.linkId,
                copy.change);
    }

    /** The fields that can be replaced, with the values of this event. */
    private final class Copy {
        NotificationKind kind = kind();
        UUID subjectId = subjectId();
        @Nullable UUID commentId = commentId();
        @Nullable UUID actorId = actorId();
        @Nullable Variant variant = variant();
        @Nullable String reason = reason();
        @Nullable UUID linkId = linkId();
        @Nullable ChangedValue change = change();
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= MAX_REASON_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_REASON_LENGTH - 1)) + "…";
    }
}
