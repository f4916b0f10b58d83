package com.rechain.dao.notification.mail.compose;

import com.rechain.dao.notification.mail.check.NotificationCheck;
import com.rechain.dao.notification.mail.check.ValidityFacts;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.render.MailContent;
import com.rechain.dao.notification.mail.render.MailContent.Item;
import com.rechain.dao.notification.mail.render.MailFacts;
import com.rechain.dao.notification.mail.render.MailItems;
import com.rechain.dao.notification.mail.render.MailRenderer;
import com.rechain.dao.notification.mail.unsubscribe.Subscription;
import com.rechain.dao.notification.mail.unsubscribe.UnsubscribeLinks;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.domain.userservice.Contact;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes mails about notifications: about a single one, or a summary of several. */
@ApplicationScoped
class NotificationMailComposer {
    private static final int MAX_ITEMS = 50;

    /** A summary's subject lists titles up to this length, but always the first title. */
    private static final int MAX_SUBJECT_LENGTH = 100;

    private final Phrases phrases;
    private final MailItems mailItems;
    private final MailRenderer writer;
    private final UnsubscribeLinks unsubscribe;
    private final NotificationCheck check;

    NotificationMailComposer(
            Phrases phrases,
            MailItems mailItems,
            MailRenderer writer,
            UnsubscribeLinks unsubscribe,
            NotificationCheck check) {
        this.phrases = phrases;
        this.mailItems = mailItems;
        this.writer = writer;
        this.unsubscribe = unsubscribe;
        this.check = check;
    }

    ComposeOutcome write(ClaimedMail mail, MailFacts facts, ValidityFacts presentFacts) {
        Contact reader = facts.person(mail.accountId());
        String address = reader == null ? null : reader.address();
        if (reader == null || address == null) {
            return new ComposeOutcome.NotToBeSent("The account has no confirmed address");
        }
        List<Notification> current =
                check.remaining(facts.in(mail), reader, presentFacts).stream()
                        .sorted(Comparator.comparingInt(one -> rank(one.news().kind())))
                        .toList();
        if (current.isEmpty()) {
            return new ComposeOutcome.NotToBeSent(
                    "Its news is no longer true, or no longer wanted");
        }
        Language language = Language.of(reader.locale());
        Subscription subscription = new Subscription(reader.id(), onlyKind(current), language);
        return new ComposeOutcome.Ready(
                writer.write(
                        address,
                        language,
                        content(current, reader, facts),
                        unsubscribe.url(subscription)));
    }

    /** The sort order in a summary: requests to vote, then results, then the rest. */
    private static int rank(NotificationKind kind) {
        if (kind.asksToVote()) {
            return 0;
        }
        return kind == NotificationKind.RESULT ? 1 : 2;
    }

    private static @Nullable NotificationKind onlyKind(List<Notification> notifications) {
        Set<NotificationKind> kinds =
                notifications.stream().map(one -> one.news().kind()).collect(Collectors.toSet());
        return kinds.size() == 1 ? kinds.iterator().next() : null;
    }

    private static @Nullable String onlySpace(List<Notification> notifications, MailFacts facts) {
        UUID first = notifications.getFirst().news().spaceId();
        boolean same =
                notifications.stream().allMatch(one -> Objects.equals(first, one.news().spaceId()));
        return same ? notifications.getFirst().spaceName(facts.space(first)) : null;
    }

    MailContent content(List<Notification> current, Contact reader, MailFacts facts) {
        String space = onlySpace(current, facts);
        List<Item> items = new ArrayList<>();
        for (Notification one : current.subList(0, Math.min(MAX_ITEMS, current.size()))) {
            Item item = mailItems.write(one, reader, facts);
            items.add(
                    space == null
                            ? item.in(one.spaceName(facts.space(one.news().spaceId())))
                            : item);
        }
        String subject = subject(items, current.size(), Language.of(reader.locale()));
        return new MailContent(null, space, subject, items, null).addressedTo(reader);
    }

    private String subject(List<Item> items, int count, Language language) {
        StringBuilder titles = new StringBuilder(items.getFirst().title());
        int named = 1;
        while (named < items.size()
                && titles.length() + items.get(named).title().length() <= MAX_SUBJECT_LENGTH) {
            titles.append(" · ").append(items.get(named++).title());
        }
        return named == count
                ? titles.toString()
                : titles
                        + " · "
                        + phrases.text(
                                language, "more", Map.of("count", Integer.toString(count - named)));
    }
}
