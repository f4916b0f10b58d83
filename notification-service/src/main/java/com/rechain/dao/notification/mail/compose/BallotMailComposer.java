package com.rechain.dao.notification.mail.compose;

import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.facts.copy.SpaceTimeZones;
import com.rechain.dao.notification.facts.copy.Spaces;
import com.rechain.dao.notification.facts.recipient.Contacts;
import com.rechain.dao.notification.mail.check.BatchLookup;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.render.LocalTimes;
import com.rechain.dao.notification.mail.render.MailButtons;
import com.rechain.dao.notification.mail.render.MailContent;
import com.rechain.dao.notification.mail.render.MailContent.Item;
import com.rechain.dao.notification.mail.render.MailRenderer;
import com.rechain.dao.platform.domain.userservice.Contact;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes the mails that confirm a ballot which was cast with a personal link. */
@ApplicationScoped
class BallotMailComposer implements BatchComposer {
    private final Phrases phrases;
    private final MailRenderer writer;
    private final MailButtons buttons;
    private final LocalTimes times;
    private final Contacts contacts;
    private final Proposals proposals;
    private final Spaces spaces;
    private final SpaceTimeZones timeZones;

    BallotMailComposer(
            Phrases phrases,
            MailRenderer writer,
            MailButtons buttons,
            LocalTimes times,
            Contacts contacts,
            Proposals proposals,
            Spaces spaces,
            SpaceTimeZones timeZones) {
        this.phrases = phrases;
        this.writer = writer;
        this.buttons = buttons;
        this.times = times;
        this.contacts = contacts;
        this.proposals = proposals;
        this.spaces = spaces;
        this.timeZones = timeZones;
    }

    /** A proposal, its space's name and time zone, and the paths of ballot links by voter. */
    record Vote(
            KnownProposal proposal,
            @Nullable String space,
            @Nullable String timeZone,
            Map<UUID, String> paths) {}

    @Override
    public String mailKind() {
        return ClaimedMail.LINK_BALLOT;
    }

    @Override
    public Function<ClaimedMail, ComposeOutcome> composerFor(List<ClaimedMail> mails) {
        Supplier<Map<UUID, Contact>> voters =
                BatchLookup.once(() ->
                        contacts.findByAccount(
                                mails.stream().map(BallotMailComposer::voterId).toList()));
        Function<UUID, Vote> votes = BatchLookup.oncePerKey(id -> vote(id, mails));
        return mail -> {
            Contact voter = voters.get().get(voterId(mail));
            String address = voter == null ? null : voter.address();
            if (voter == null || address == null) {
                return new ComposeOutcome.NotToBeSent("The account has no confirmed address");
            }
            Vote vote = votes.apply(UUID.fromString(value(mail, "proposalId")));
            MailContent content = content(vote, voter, Instant.parse(value(mail, "castAt")));
            return new ComposeOutcome.Ready(
                    writer.write(address, Language.of(voter.locale()), content, null));
        };
    }

    private Vote vote(UUID proposalId, List<ClaimedMail> mails) {
        KnownProposal proposal = proposals.find(proposalId).orElseThrow();
        UUID spaceId = proposal.spaceId();
        SpaceName space = spaces.names(List.of(spaceId)).get(spaceId);
        List<UUID> voters =
                mails.stream()
                        .filter(mail -> proposalId.toString().equals(value(mail, "proposalId")))
                        .map(BallotMailComposer::voterId)
                        .distinct()
                        .toList();
        return new Vote(
                proposal,
                space == null ? null : space.name(),
                timeZones.timeZones(List.of(spaceId)).get(spaceId),
                buttons.offersPersonalLinks()
                        ? contacts.ballotLinks(spaceId, proposalId, voters)
                        : Map.of());
    }

    MailContent content(Vote vote, Contact voter, Instant castAt) {
        Language language = Language.of(voter.locale());
        String timeZone = voter.timeZone() == null ? vote.timeZone() : voter.timeZone();
        Map<String, String> values =
                Map.of(
                        "proposal", vote.proposal().title(),
                        "time", times.text(castAt, language, timeZone));
        String path = vote.paths().get(voter.id());
        Item item =
                new Item(
                        phrases.text(language, "ballot.title", values),
                        vote.proposal().title(),
                        List.of(phrases.text(language, "ballot.text", values)),
                        path == null
                                ? buttons.toProposal(
                                        vote.proposal().id(), "#vote", language, "ballot.button")
                                : buttons.to(path, language, "ballot.button"),
                        List.of(
                                phrases.text(
                                        language,
                                        voter.sharesAddress()
                                                ? "ballot.not-you.shared"
                                                : "ballot.not-you")),
                        List.of(),
                        path == null
                                ? List.of()
                                : List.of(phrases.text(language, "news.personal")));
        return MailContent.of(vote.space(), item).addressedTo(voter);
    }

    private static UUID voterId(ClaimedMail mail) {
        return Objects.requireNonNull(mail.accountId(), "The mail has no account");
    }

    private static String value(ClaimedMail mail, String name) {
        return Objects.requireNonNull(mail.values().get(name), name);
    }
}
