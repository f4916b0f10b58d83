package com.rechain.dao.notification.mail.letter;

import com.rechain.dao.notification.client.Contact;
import com.rechain.dao.notification.client.people.MailLink;
import com.rechain.dao.notification.directory.KnownProposal;
import com.rechain.dao.notification.directory.SpaceName;
import com.rechain.dao.notification.feed.News;
import com.rechain.dao.notification.feed.Notification;
import com.rechain.dao.notification.feed.Variant;
import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.letter.LetterContent.Item;
import com.rechain.dao.notification.mail.letter.LetterContent.Link;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.phrase.Language;
import com.rechain.dao.notification.phrase.Phrases;
import com.rechain.dao.notification.preference.NotificationKind;
import com.rechain.dao.notification.unsubscribe.Subscription;
import com.rechain.dao.notification.unsubscribe.UnsubscribeLinks;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

/** Writes mails about notifications: about a single one, or a summary of several. */
@ApplicationScoped
class NotificationLetters {
    private static final int MOST_ITEMS = 50;
    private static final String WEB_APP_PATH = "/p/{id}";

    private final Phrases phrases;
    private final LetterWriter writer;
    private final UnsubscribeLinks unsubscribe;
    private final String publicUrl;
    private final String proposalUrl;
    private final Clock clock;

    NotificationLetters(
            Phrases phrases,
            LetterWriter writer,
            UnsubscribeLinks unsubscribe,
            MailConfig config,
            @ConfigProperty(name = "dao.public-url") String publicUrl,
            Clock clock) {
        this.phrases = phrases;
        this.writer = writer;
        this.unsubscribe = unsubscribe;
        this.publicUrl = publicUrl.replaceAll("/+$", "");
        this.proposalUrl = this.publicUrl + config.proposalPath().orElse(WEB_APP_PATH);
        this.clock = clock;
    }

    Draft write(ClaimedMail mail, NewsFacts facts) {
        Contact reader = facts.person(mail.accountId());
        String address = reader == null ? null : reader.address();
        if (reader == null || address == null) {
            return new Draft.Useless("The account has no confirmed address");
        }
        Language language = Language.of(reader.locale());
        List<Notification> current =
                facts.in(mail).stream().filter(one -> isCurrent(one.news(), facts)).toList();
        if (current.isEmpty()) {
            return new Draft.Useless("The vote is over, or the invitation was answered");
        }
        List<Item> items =
                current.stream()
                        .limit(MOST_ITEMS)
                        .map(one -> item(one.news(), language, reader, facts))
                        .toList();
        return new Draft.Ready(
                writer.write(
                        address,
                        language,
                        items.size() == 1
                                ? single(items.getFirst(), language, reader)
                                : summary(items, current.size(), language, reader),
                        unsubscribe.url(
                                new Subscription(reader.id(), onlyKind(current), language))));
    }

    /**
     * A vote that has ended since the notification needs no mail that asks to vote, and an
     * invitation that was answered or revoked needs none at all.
     */
    private boolean isCurrent(News news, NewsFacts facts) {
        if (facts.link(news.linkId()) instanceof MailLink.Closed) {
            return false;
        }
        boolean asksToVote =
                news.kind() == NotificationKind.VOTE_OPENED
                        || news.kind() == NotificationKind.VOTE_ENDS_SOON;
        KnownProposal proposal = facts.proposal(news.proposalId());
        return !asksToVote || (proposal != null && proposal.isOpenAt(clock.instant()));
    }

    private static @Nullable NotificationKind onlyKind(List<Notification> notifications) {
        Set<NotificationKind> kinds =
                notifications.stream().map(one -> one.news().kind()).collect(Collectors.toSet());
        return kinds.size() == 1 ? kinds.iterator().next() : null;
    }

    private LetterContent single(Item item, Language language, Contact reader) {
        return new LetterContent(
                reader.displayName(),
                item.title(),
                item.paragraphs(),
                List.of(),
                item.links(),
                List.of(phrases.text(language, "footer.why")));
    }

    private LetterContent summary(List<Item> items, int count, Language language, Contact reader) {
        return new LetterContent(
                reader.displayName(),
                phrases.text(language, "summary.title", Map.of("count", Integer.toString(count))),
                List.of(phrases.text(language, "summary.text")),
                items,
                List.of(),
                List.of(phrases.text(language, "footer.why")));
    }

    private Item item(News news, Language language, Contact reader, NewsFacts facts) {
        Variant variant = news.variant();
        String key = "news." + news.kind() + (variant == null ? "" : "." + variant);
        Map<String, String> values = values(news, language, reader, facts);
        List<String> paragraphs = new ArrayList<>();
        paragraphs.add(phrases.text(language, key + ".text", values));
        String reason = news.reason();
        if (reason != null) {
            boolean isMessage =
                    news.kind() == NotificationKind.INVITED
                            || news.kind() == NotificationKind.JOIN_REQUESTED;
            paragraphs.add(isMessage ? reason : phrases.text(language, "news.reason", values));
        }
        String title = phrases.text(language, key + ".title", values);
        return new Item(title, paragraphs, links(news, language, facts));
    }

    private List<Link> links(News news, Language language, NewsFacts facts) {
        if (facts.link(news.linkId()) instanceof MailLink.Open(String path)) {
            return List.of(
                    new Link(
                            phrases.text(language, "mail.ACCEPT_INVITATION.button"),
                            publicUrl + path));
        }
        UUID proposalId = news.proposalId();
        return proposalId == null
                ? List.of()
                : List.of(
                        new Link(
                                phrases.text(language, "news.open"),
                                proposalUrl.replace("{id}", proposalId.toString())));
    }

    private Map<String, String> values(
            News news, Language language, Contact reader, NewsFacts facts) {
        Map<String, String> values = new HashMap<>();
        SpaceName space = facts.space(news.spaceId());
        Contact actor = facts.person(news.actorId());
        String name = actor == null ? null : actor.displayName();
        values.put("space", space == null ? phrases.text(language, "space") : space.name());
        values.put("actor", name == null ? phrases.text(language, "someone") : name);
        KnownProposal proposal = facts.proposal(news.proposalId());
        if (proposal != null) {
            values.put("proposal", proposal.title());
            String timeZone = facts.timeZone(reader, news.spaceId());
            values.put("end", LocalTimes.text(proposal.endsAt(), language, timeZone));
        }
        String reason = news.reason();
        if (reason != null) {
            values.put("reason", reason);
        }
        return values;
    }
}
