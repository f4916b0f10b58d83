package com.rechain.dao.notification.mail.meeting.compose;

import com.rechain.dao.notification.facts.recipient.Contacts;
import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.notification.mail.check.BatchLookup;
import com.rechain.dao.notification.mail.compose.BatchComposer;
import com.rechain.dao.notification.mail.compose.ComposeOutcome;
import com.rechain.dao.notification.mail.compose.RequestedMailComposer;
import com.rechain.dao.notification.mail.meeting.MeetingFacts;
import com.rechain.dao.notification.mail.meeting.MeetingFactsReader;
import com.rechain.dao.notification.mail.meeting.MeetingMail;
import com.rechain.dao.notification.mail.meeting.MeetingMailKind;
import com.rechain.dao.notification.mail.meeting.MeetingMails;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.render.LocalTimes;
import com.rechain.dao.notification.mail.render.MailButtons;
import com.rechain.dao.notification.mail.render.MailContent;
import com.rechain.dao.notification.mail.render.MailRenderer;
import com.rechain.dao.notification.mail.render.RenderedMail;
import com.rechain.dao.notification.mail.unsubscribe.Subscription;
import com.rechain.dao.notification.mail.unsubscribe.UnsubscribeLinks;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.userservice.MailInvitee;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Composes the mails about meetings, each with the recipient's personal link to the meeting. */
@ApplicationScoped
class MeetingMailComposer implements BatchComposer {
    private final MeetingMailCheck check;
    private final MeetingFactsReader facts;
    private final Contacts contacts;
    private final Phrases phrases;
    private final LocalTimes times;
    private final MailButtons buttons;
    private final MailRenderer writer;
    private final RequestedMailComposer invitations;
    private final UnsubscribeLinks unsubscribe;

    MeetingMailComposer(
            MeetingMailCheck check,
            MeetingFactsReader facts,
            Contacts contacts,
            Phrases phrases,
            LocalTimes times,
            MailButtons buttons,
            MailRenderer writer,
            RequestedMailComposer invitations,
            UnsubscribeLinks unsubscribe) {
        this.check = check;
        this.facts = facts;
        this.contacts = contacts;
        this.phrases = phrases;
        this.times = times;
        this.buttons = buttons;
        this.writer = writer;
        this.invitations = invitations;
        this.unsubscribe = unsubscribe;
    }

    /** Groups the mails of one kind about one meeting, so that they share their lookups. */
    private record Topic(UUID meetingId, MeetingMailKind kind) {
        static Topic of(MeetingMail mail) {
            return new Topic(mail.meetingId(), mail.kind());
        }
    }

    private record Batch(
            MeetingFacts facts, Map<UUID, MeetingMailRecipient> readers, Map<UUID, String> paths) {}

    @Override
    public String mailKind() {
        return MeetingMails.KIND;
    }

    @Override
    public Function<ClaimedMail, ComposeOutcome> composerFor(List<ClaimedMail> claimed) {
        Function<Topic, Batch> batches = BatchLookup.oncePerKey(topic -> read(topic, claimed));
        return one -> {
            MeetingMail mail = MeetingMail.of(one.values());
            Batch batch = batches.apply(Topic.of(mail));
            MeetingMailRecipient reader = batch.readers().get(mail.recipientId());
            return reader == null
                    ? new ComposeOutcome.NotToBeSent(
                            "It is no longer true, or its reader cannot or need not be told")
                    : new ComposeOutcome.Ready(write(mail, reader, batch));
        };
    }

    private Batch read(Topic topic, List<ClaimedMail> claimed) {
        List<MeetingMail> mails =
                claimed.stream()
                        .map(one -> MeetingMail.of(one.values()))
                        .filter(mail -> Topic.of(mail).equals(topic))
                        .toList();
        Meeting meeting = facts.meeting(topic.meetingId());
        Map<UUID, MeetingMailRecipient> readers = check.readers(meeting, topic.kind(), mails);
        List<UUID> members =
                readers.values().stream()
                        .filter(reader -> reader.invitation() == null)
                        .map(reader -> reader.contact().id())
                        .toList();
        return new Batch(
                facts.read(
                        meeting,
                        topic.kind(),
                        members,
                        mails.stream().flatMap(mail -> Stream.ofNullable(mail.otherId())).toList()),
                readers,
                buttons.offersPersonalLinks()
                        ? contacts.meetingLinks(meeting.spaceId(), meeting.id(), members)
                        : Map.of());
    }

    private RenderedMail write(MeetingMail mail, MeetingMailRecipient reader, Batch batch) {
        Language language = Language.of(reader.contact().locale());
        MailContent content =
                new MeetingMailText(phrases, times, buttons, batch.facts(), reader)
                        .content(mail, personalPath(mail, reader, batch));
        return writer.write(
                        Objects.requireNonNull(reader.contact().address()),
                        language,
                        content,
                        unsubscribeUrl(mail.kind(), reader, language))
                .withCalendar(batch.facts().calendar());
    }

    private @Nullable String personalPath(
            MeetingMail mail, MeetingMailRecipient reader, Batch batch) {
        MailLink.Open invitation = reader.invitation();
        if (invitation == null) {
            return batch.paths().get(reader.contact().id());
        }
        return buttons.offersPersonalLinks()
                ? invitation.leadingTo("meeting", mail.meetingId())
                : invitation.path();
    }

    private @Nullable String unsubscribeUrl(
            MeetingMailKind kind, MeetingMailRecipient reader, Language language) {
        MailInvitee invitee = reader.invitee();
        if (!kind.followsPreferences(invitee != null)) {
            return null;
        }
        return invitee == null
                ? unsubscribe.url(
                        new Subscription(
                                reader.contact().id(), NotificationKind.VOTE_ENDS_SOON, language))
                : invitations.unsubscribeUrl(invitee, language);
    }
}
