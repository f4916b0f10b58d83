package com.rechain.dao.notification.mail.compose;

import com.rechain.dao.notification.facts.recipient.Contacts;
import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.notification.mail.check.BatchLookup;
import com.rechain.dao.notification.mail.check.InvitationCheck;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.render.LocalTimes;
import com.rechain.dao.notification.mail.render.MailButtons;
import com.rechain.dao.notification.mail.render.MailContent;
import com.rechain.dao.notification.mail.render.MailContent.Item;
import com.rechain.dao.notification.mail.render.MailRenderer;
import com.rechain.dao.notification.mail.unsubscribe.Subscription;
import com.rechain.dao.notification.mail.unsubscribe.UnsubscribeLinks;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.news.preference.Timing;
import com.rechain.dao.platform.domain.userservice.MailInvitee;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Composes the mails that user-service requests, such as one to confirm a mail address. The link is
 * fetched just before sending, so only user-service stores it, and a link that was used or revoked
 * meanwhile is not mailed.
 */
@ApplicationScoped
public class RequestedMailComposer {
    private static final String INVITATION = "ACCEPT_INVITATION";

    /**
     * Mails that have no effect unless the reader acts. Except for invitations, all other kinds are
     * security notices.
     */
    private static final Set<String> SAFE_TO_IGNORE =
            Set.of("CONFIRM_ADDRESS", "CHANGE_ADDRESS", "RESET_PASSWORD", "SIGN_IN");

    private final Phrases phrases;
    private final MailRenderer writer;
    private final MailButtons buttons;
    private final LocalTimes times;
    private final Contacts contacts;
    private final InvitationCheck invitations;
    private final UnsubscribeLinks unsubscribe;
    private final Clock clock;

    RequestedMailComposer(
            Phrases phrases,
            MailRenderer writer,
            MailButtons buttons,
            LocalTimes times,
            Contacts contacts,
            InvitationCheck invitations,
            UnsubscribeLinks unsubscribe,
            Clock clock) {
        this.phrases = phrases;
        this.writer = writer;
        this.buttons = buttons;
        this.times = times;
        this.contacts = contacts;
        this.invitations = invitations;
        this.unsubscribe = unsubscribe;
        this.clock = clock;
    }

    /** Whether there are texts for this kind of mail. */
    public boolean supports(String kind) {
        return phrases.has("mail." + kind + ".title");
    }

    Function<ClaimedMail, ComposeOutcome> composerFor(List<ClaimedMail> mails) {
        List<UUID> ids = mails.stream().flatMap(mail -> Stream.ofNullable(mail.linkId())).toList();
        Supplier<Map<UUID, MailLink>> links = BatchLookup.once(() -> contacts.links(ids));
        Supplier<Function<MailInvitee, Timing>> timings =
                BatchLookup.once(() -> invitations.timings(links.get().values()));
        return mail -> {
            UUID linkId = mail.linkId();
            if (linkId == null) {
                return ready(mail, null);
            }
            if (!(links.get().get(linkId) instanceof MailLink.Open link)) {
                return new ComposeOutcome.NotToBeSent("The link is not valid any more");
            }
            return Optional.ofNullable(link.invitee())
                    .flatMap(reader ->
                            invitations.holdBack(mail, reader, timings.get().apply(reader)))
                    .<ComposeOutcome>map(ComposeOutcome.NotToBeSent::new)
                    .orElseGet(() -> ready(mail, link));
        };
    }

    private ComposeOutcome ready(ClaimedMail mail, MailLink.@Nullable Open link) {
        String address = Objects.requireNonNull(mail.address(), "The mail has no address");
        Language language = Language.of(mail.locale());
        MailContent content = content(mail, link, language);
        MailInvitee invitee = link == null ? null : link.invitee();
        return new ComposeOutcome.Ready(
                writer.write(
                        address,
                        language,
                        content,
                        invitee == null ? null : unsubscribeUrl(invitee, language)));
    }

    MailContent content(ClaimedMail mail, MailLink.@Nullable Open link, Language language) {
        String code = link == null ? null : link.code();
        Item item = item(mail, link, language);
        return new MailContent(
                mail.values().get("displayName"),
                mail.values().get("space"),
                item.title(),
                List.of(item),
                code == null ? null : code.replaceAll("(\\d{4})(?=\\d)", "$1 "));
    }

    public String unsubscribeUrl(MailInvitee reader, Language language) {
        UUID accountId = reader.accountId();
        UUID readerId = accountId == null ? reader.mailboxId() : accountId;
        return unsubscribe.url(
                new Subscription(readerId, accountId != null, NotificationKind.INVITED, language));
    }

    private Item item(ClaimedMail mail, MailLink.@Nullable Open link, Language language) {
        Map<String, String> values = new HashMap<>(mail.values());
        values.putIfAbsent("space", phrases.text(language, "space"));
        values.putIfAbsent("invitedBy", phrases.text(language, "someone"));
        String title = phrases.text(language, key(mail, "title"), values);
        // A wallet account has no password to reset, so some mails have a separate text for it.
        String walletText = "wallet." + mail.kind() + ".text";
        boolean forWallet = mail.isForWallet() && phrases.has(walletText);
        String text = forWallet ? walletText : key(mail, "text");
        return new Item(
                title,
                mail.kind().equals(INVITATION) ? "" : title,
                phrases.has(text) ? List.of(phrases.text(language, text, values)) : List.of(),
                link == null
                        ? buttons.ofNotice(mail.kind(), forWallet, language)
                        : buttons.to(link.path(), language, key(mail, "button")),
                message(mail, language),
                List.of(),
                notes(mail, link, language));
    }

    private List<String> message(ClaimedMail mail, Language language) {
        String message = mail.values().getOrDefault("message", "");
        if (message.isBlank()) {
            return List.of();
        }
        return List.of(
                mail.kind().equals("ACCOUNT_SUSPENDED")
                        ? phrases.text(language, "news.reason", Map.of("reason", message))
                        : message);
    }

    private List<String> notes(ClaimedMail mail, MailLink.@Nullable Open link, Language language) {
        List<String> notes = new ArrayList<>();
        if (phrases.has(key(mail, "note"))) {
            notes.add(phrases.text(language, key(mail, "note")));
        }
        Instant expiresAt = mail.expiresAt();
        if (link != null && expiresAt != null) {
            notes.add(validity(mail, link, expiresAt, language));
        }
        if (!mail.kind().equals(INVITATION)) {
            notes.add(
                    phrases.text(
                            language,
                            SAFE_TO_IGNORE.contains(mail.kind())
                                    ? "mail.ignore"
                                    : "footer.security"));
        }
        return notes;
    }

    private String validity(
            ClaimedMail mail, MailLink.Open link, Instant expiresAt, Language language) {
        if (link.code() == null) {
            String end = times.text(expiresAt, language, mail.values().get("timeZone"));
            return phrases.text(language, "mail.until", Map.of("end", end));
        }
        // Show a duration: a code expires in minutes, and the reader's time zone is often unknown.
        long minutes = Duration.between(clock.instant(), expiresAt).plusSeconds(30).toMinutes();
        return phrases.text(
                language,
                "mail.minutes",
                Map.of("duration", times.minutes(Math.max(1, minutes), language)));
    }

    private static String key(ClaimedMail mail, String part) {
        return "mail." + mail.kind() + "." + part;
    }
}
