package com.rechain.dao.notification.mail.render;

import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.render.MailContent.Item;
import com.rechain.dao.notification.mail.render.MailContent.Link;
import com.rechain.dao.notification.mail.voteresult.ResultText;
import com.rechain.dao.notification.news.feed.ChangedValue;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.platform.domain.weight.WeightScale;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the mail text for one notification. */
@ApplicationScoped
public class MailItems {
    private final Phrases phrases;
    private final MailButtons buttons;
    private final LocalTimes times;

    public MailItems(Phrases phrases, MailButtons buttons, LocalTimes times) {
        this.phrases = phrases;
        this.buttons = buttons;
        this.times = times;
    }

    public Item write(Notification notification, Contact reader, MailFacts facts) {
        NotificationEvent news = notification.news();
        Language language = Language.of(reader.locale());
        Optional<Link> personal = buttons.personal(notification, language, facts);
        // Members who share a mail address cannot sign in, so they get no plain link.
        return write(
                notification,
                reader,
                facts,
                personal.orElseGet(
                        () -> reader.sharesAddress() ? null : buttons.plain(news, language, facts)),
                personal.isPresent() && news.kind().asksToVote());
    }

    /** Builds the text; if {@code canVote}, it warns that the link can vote as the reader. */
    public Item write(
            Notification notification,
            Contact reader,
            MailFacts facts,
            @Nullable Link button,
            boolean canVote) {
        NotificationEvent news = notification.news();
        Language language = Language.of(reader.locale());
        Map<String, String> values = values(notification, language, reader, facts);
        String heading = values.getOrDefault("proposal", "");
        List<String> notes = canVote ? List.of(phrases.text(language, "news.personal")) : List.of();
        Optional<ResultResponse> result = result(news, facts);
        if (result.isPresent()) {
            ResultText text = new ResultText(result.get(), phrases, language, values);
            return new Item(
                    text.title(),
                    heading,
                    text.lead(),
                    button,
                    text.details(),
                    text.scores(),
                    notes);
        }
        boolean fromAdmin =
                news.kind() == NotificationKind.VOTE_ENDS_SOON && news.actorId() != null;
        String title = phrases.text(language, key(news, "title", facts), values);
        String lead =
                phrases.text(
                        language, fromAdmin ? "news.reminder" : key(news, "text", facts), values);
        return new Item(
                title, heading, List.of(lead), button, reason(news, language), List.of(), notes);
    }

    private static Optional<ResultResponse> result(NotificationEvent news, MailFacts facts) {
        return news.kind() == NotificationKind.RESULT && news.variant() != Variant.CANCELED
                ? Optional.ofNullable(news.proposalId()).flatMap(facts.results())
                : Optional.empty();
    }

    private String key(NotificationEvent news, String part, MailFacts facts) {
        Variant variant = news.variant();
        String key = news.kind() + (variant == null ? "" : "." + variant) + "." + part;
        String ofKind = facts.voteKind(news.proposalId()).phrasePrefix() + key;
        return phrases.has(ofKind) ? ofKind : "news." + key;
    }

    private List<String> reason(NotificationEvent news, Language language) {
        String reason = news.reason();
        if (reason == null || reason.isBlank() || news.isWithdrawal()) {
            return List.of();
        }
        boolean isMessage =
                news.kind() == NotificationKind.INVITED
                        || news.kind() == NotificationKind.JOIN_REQUESTED;
        return List.of(
                isMessage
                        ? reason
                        : phrases.text(
                                language,
                                "news.reason",
                                Map.of(
                                        "reason",
                                        phrases.failure(language, reason).orElse(reason))));
    }

    private Map<String, String> values(
            Notification notification, Language language, Contact reader, MailFacts facts) {
        NotificationEvent news = notification.news();
        Map<String, String> values = new HashMap<>();
        String space = notification.spaceName(facts.space(news.spaceId()));
        Contact actor = facts.person(news.actorId());
        String name = actor == null ? null : actor.label();
        values.put("space", space == null ? phrases.text(language, "space") : space);
        values.put("actor", name == null ? phrases.text(language, "someone") : name);
        if (news.isWithdrawal()) {
            values.put("candidate", Objects.requireNonNull(news.reason()));
        }
        ChangedValue change = news.change();
        if (change != null) {
            values.put("before", changedValue(news, change.before(), language));
            values.put("after", changedValue(news, change.after(), language));
        }
        KnownProposal proposal = facts.proposal(news.proposalId());
        if (proposal != null) {
            values.put("proposal", proposal.title());
            values.put(
                    "end",
                    times.text(
                            proposal.endsAt(), language, facts.timeZone(reader, news.spaceId())));
        }
        return values;
    }

    private String changedValue(NotificationEvent news, String value, Language language) {
        return news.variant() == Variant.ROLE
                ? phrases.text(language, "role." + value)
                : language.number(new BigDecimal(value), WeightScale.MAX_DECIMALS);
    }
}
