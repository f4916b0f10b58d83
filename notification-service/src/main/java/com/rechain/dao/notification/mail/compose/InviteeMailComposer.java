package com.rechain.dao.notification.mail.compose;

import com.rechain.dao.notification.mail.check.BatchLookup;
import com.rechain.dao.notification.mail.check.InviteeMailCheck;
import com.rechain.dao.notification.mail.check.InviteeVoteNews;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.queue.InviteeMails;
import com.rechain.dao.notification.mail.render.MailButtons;
import com.rechain.dao.notification.mail.render.MailContent;
import com.rechain.dao.notification.mail.render.MailContent.Item;
import com.rechain.dao.notification.mail.render.MailContent.Link;
import com.rechain.dao.notification.mail.render.MailFacts;
import com.rechain.dao.notification.mail.render.MailItems;
import com.rechain.dao.notification.mail.render.MailRenderer;
import com.rechain.dao.notification.news.feed.Notification;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Composes mails about a vote for invitees: the members' mail, with an invitation link. */
@ApplicationScoped
class InviteeMailComposer implements BatchComposer {
    private final InviteeMailCheck check;
    private final MailFactsReader facts;
    private final MailItems items;
    private final MailButtons buttons;
    private final MailRenderer writer;
    private final RequestedMailComposer invitations;
    private final Clock clock;

    InviteeMailComposer(
            InviteeMailCheck check,
            MailFactsReader facts,
            MailItems items,
            MailButtons buttons,
            MailRenderer writer,
            RequestedMailComposer invitations,
            Clock clock) {
        this.check = check;
        this.facts = facts;
        this.items = items;
        this.buttons = buttons;
        this.writer = writer;
        this.invitations = invitations;
        this.clock = clock;
    }

    @Override
    public String mailKind() {
        return InviteeMails.KIND;
    }

    @Override
    public Function<ClaimedMail, ComposeOutcome> composerFor(List<ClaimedMail> mails) {
        Function<ClaimedMail, Optional<InviteeVoteNews>> current = check.newsOf(mails);
        Supplier<MailFacts> known =
                BatchLookup.once(
                        () -> facts.about(mails.stream().map(this::notification).toList()));
        return mail ->
                current.apply(mail)
                        .map(news -> write(notification(mail), news, known.get()))
                        .orElseGet(() ->
                                new ComposeOutcome.NotToBeSent(
                                        "Its news is no longer true, or no longer wanted"));
    }

    /** Builds a temporary notification, with the invitation's id as its account id. */
    private Notification notification(ClaimedMail mail) {
        return new Notification(
                mail.id(),
                InviteeMails.invitationId(mail),
                InviteeMails.news(mail),
                clock.instant(),
                null,
                null,
                mail.id(),
                null);
    }

    private ComposeOutcome write(Notification notification, InviteeVoteNews news, MailFacts known) {
        Language language = Language.of(news.reader().locale());
        Link button = buttons.withPath(news.path(), news.news(), language);
        Item item = items.write(notification, news.reader(), known, button, /* canVote= */ true);
        String space = notification.spaceName(known.space(news.news().spaceId()));
        return new ComposeOutcome.Ready(
                writer.write(
                        Objects.requireNonNull(news.reader().address()),
                        language,
                        MailContent.of(space, item),
                        invitations.unsubscribeUrl(news.invitee(), language)));
    }
}
