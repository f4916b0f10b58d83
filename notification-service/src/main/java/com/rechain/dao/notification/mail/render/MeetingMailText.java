package com.rechain.dao.notification.mail.render;

import com.rechain.dao.notification.facts.client.MeetingBallotsApi.NamedBallot;
import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.notification.mail.check.MeetingReader;
import com.rechain.dao.notification.mail.meeting.MeetingFacts;
import com.rechain.dao.notification.mail.meeting.MeetingMail;
import com.rechain.dao.notification.mail.meeting.MeetingMailKind;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.render.MailContent.Item;
import com.rechain.dao.notification.mail.voteresult.ResultText;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.userservice.Contact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words a mail about a meeting for one reader. */
record MeetingMailText(
        Phrases phrases,
        LocalTimes times,
        MailButtons buttons,
        MeetingFacts facts,
        MeetingReader reader) {
    /**
     * It greets by name, since two members can share an address.
     *
     * @param personalPath null if the reader has to sign in
     */
    MailContent content(MeetingMail mail, @Nullable String personalPath) {
        MeetingMailKind kind = mail.kind();
        String title = text("meeting." + kind + ".title", "meeting", details().title());
        boolean canVote =
                personalPath != null
                        && (facts.meeting().state() == MeetingState.NOTICED
                                || reader.invitation() != null);
        List<Item> items = new ArrayList<>();
        items.add(
                new Item(
                        title,
                        details().title(),
                        lead(mail),
                        buttons.to(
                                Objects.requireNonNullElse(personalPath, "/m/" + mail.meetingId()),
                                language(),
                                isPostal() && kind.asksToTakePart()
                                        ? "button.vote"
                                        : "button.meeting"),
                        belowButton(kind),
                        List.of(),
                        canVote ? List.of(text("news.personal")) : List.of()));
        if (kind == MeetingMailKind.NOTICE) {
            items.add(Item.section(text("meeting.agenda"), List.of(), agenda(), List.of()));
        } else if (kind == MeetingMailKind.RESULTS) {
            facts.meeting()
                    .items()
                    .forEach(
                            item -> item.allVotes().forEach(vote -> items.add(result(item, vote))));
        }
        return new MailContent(reader.contact().displayName(), facts.space(), title, items, null)
                .to(reader.contact());
    }

    private List<String> lead(MeetingMail mail) {
        String key = "meeting." + mail.kind() + ".text";
        return switch (mail.kind()) {
            case NOTICE -> invitation(mail.at());
            case REMINDER ->
                    List.of(text("news.VOTE_ENDS_SOON.text", "end", time(details().endsAt())));
            case EXTENDED -> List.of(text(key, "end", time(details().endsAt())));
            case CANCELED, RESULTS -> List.of(text(key));
            case LINK_USED, CODE_USED -> List.of(text(key, "time", time(mail.at())));
        };
    }

    private List<String> invitation(Instant now) {
        List<String> lines = new ArrayList<>(List.of(text("meeting.form." + details().form())));
        if (!isPostal() || details().startsAt().isAfter(now)) {
            lines.add(text("meeting.start", "time", time(details().startsAt())));
        }
        if (isPostal()) {
            lines.add(text("news.VOTE_OPENED.text", "end", time(details().endsAt())));
        }
        lines.addAll(ifAny("meeting.place", "place", details().place()));
        return lines;
    }

    private List<String> belowButton(MeetingMailKind kind) {
        return switch (kind) {
            case NOTICE ->
                    Stream.concat(
                                    ifAny("meeting.joining", "how", details().joining()).stream(),
                                    proxies().stream())
                            .toList();
            case CANCELED -> ifAny("news.reason", "reason", facts.meeting().cancelReason());
            case LINK_USED, CODE_USED ->
                    List.of(
                            text(
                                    reader.contact().sharesAddress()
                                            ? "meeting.not-you"
                                            : "ballot.not-you"));
            case RESULTS ->
                    reader.invitation() == null ? List.of(text("meeting.wrong")) : List.of();
            case REMINDER, EXTENDED -> List.of();
        };
    }

    private List<String> proxies() {
        Integer limit = details().proxyLimit();
        if (isPostal() || (limit != null && limit == 0)) {
            return List.of();
        }
        return List.of(
                limit == null
                        ? text("meeting.proxies")
                        : text("meeting.proxies.limit", "limit", limit.toString()));
    }

    /** The items as they were in the notice, also if the mail is late. */
    private List<String> agenda() {
        return facts.meeting().items().stream()
                .filter(MeetingItem::inNotice)
                .map(item -> numbered(item, item.firstText()))
                .toList();
    }

    private Item result(MeetingItem item, MeetingVote vote) {
        ResultResponse result = facts.results().get(vote.proposalId());
        if (result == null) {
            return Item.section(
                    heading(item, vote),
                    List.of(text("news.RESULT." + vote.outcome() + ".text")),
                    List.of(),
                    List.of());
        }
        ResultText words = new ResultText(result, phrases, language(), Map.of());
        List<String> lead = new ArrayList<>(words.lead());
        if (reader.invitation() == null) {
            lead.addAll(ballots(vote));
        }
        return Item.section(heading(item, vote), lead, words.details(), words.scores());
    }

    private String heading(MeetingItem item, MeetingVote vote) {
        Optional<MeetingAmendment> amendment =
                item.amendments().stream().filter(one -> one.votes().contains(vote)).findFirst();
        List<String> parts =
                new ArrayList<>(
                        List.of(
                                numbered(
                                        item,
                                        amendment
                                                .map(MeetingAmendment::text)
                                                .orElse(item.text()))));
        amendment.ifPresent(_ -> parts.add(text("meeting.amendment")));
        if (vote.kind() != MeetingVote.VoteKind.FIRST) {
            parts.add(text("meeting.vote." + vote.kind()));
        }
        if (!item.inNotice()) {
            parts.add(text("meeting.not-in-notice"));
        }
        if (vote.heldAt() != null) {
            parts.add(text("meeting.afterwards"));
        }
        return String.join(" · ", parts);
    }

    private List<String> ballots(MeetingVote vote) {
        List<String> lines =
                facts.ballots().getOrDefault(reader.contact().id(), List.of()).stream()
                        .filter(one -> one.proposalId().equals(vote.proposalId()))
                        .map(this::ballot)
                        .toList();
        return lines.isEmpty() ? List.of(text("meeting.ballot.none")) : lines;
    }

    private String ballot(NamedBallot ballot) {
        String choice = Objects.requireNonNullElse(ballot.choice(), "");
        String holder =
                Optional.ofNullable(ballot.holderId())
                        .map(facts.holders()::get)
                        .map(Contact::displayName)
                        .orElseGet(() -> text("someone"));
        return phrases.text(
                language(),
                "meeting.ballot." + ballot.way(),
                Map.of(
                        "time",
                        time(ballot.castAt()),
                        "holder",
                        holder,
                        "choice",
                        phrases.has("side." + choice) ? text("side." + choice) : choice));
    }

    private String numbered(MeetingItem item, MeetingText text) {
        return (facts.meeting().items().indexOf(item) + 1)
                + ". "
                + Phrases.isolated(language(), text.title());
    }

    private List<String> ifAny(String key, String name, @Nullable String value) {
        return value == null || value.isBlank() ? List.of() : List.of(text(key, name, value));
    }

    private String time(Instant instant) {
        String own = reader.contact().timeZone();
        return times.withYear(instant, language(), own == null ? facts.timeZone() : own);
    }

    private boolean isPostal() {
        return details().form() == MeetingForm.POSTAL;
    }

    private MeetingDetails details() {
        return facts.meeting().details();
    }

    private Language language() {
        return Language.of(reader.contact().locale());
    }

    private String text(String key) {
        return phrases.text(language(), key);
    }

    private String text(String key, String name, String value) {
        return phrases.text(language(), key, Map.of(name, value));
    }
}
