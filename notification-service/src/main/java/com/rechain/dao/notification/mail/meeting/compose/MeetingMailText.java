package com.rechain.dao.notification.mail.meeting.compose;

import com.rechain.dao.notification.mail.meeting.MeetingFacts;
import com.rechain.dao.notification.mail.meeting.MeetingMail;
import com.rechain.dao.notification.mail.meeting.MeetingMailKind;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.render.LocalTimes;
import com.rechain.dao.notification.mail.render.MailButtons;
import com.rechain.dao.notification.mail.render.MailContent;
import com.rechain.dao.notification.mail.render.MailContent.Item;
import com.rechain.dao.platform.domain.meeting.MeetingCorrection;
import com.rechain.dao.platform.domain.meeting.MeetingCorrection.CorrectedPart;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.meeting.MeetingStep.StepKind;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.domain.userservice.Contact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the text of a mail about a meeting for one reader. */
public record MeetingMailText(
        Phrases phrases,
        LocalTimes times,
        MailButtons buttons,
        MeetingFacts facts,
        MeetingMailRecipient reader) {
    /**
     * The mail greets its reader by name, because two members can share a mail address.
     *
     * @param personalPath null if the reader has to sign in
     */
    public MailContent content(MeetingMail mail, @Nullable String personalPath) {
        MeetingMailKind kind = mail.kind();
        String title =
                text(
                        "meeting." + (isPostponement(mail) ? "POSTPONED" : kind) + ".title",
                        "meeting",
                        details().title());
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
                                buttonKey(kind)),
                        belowButton(mail),
                        List.of(),
                        canVote ? List.of(text("news.personal")) : List.of()));
        if (kind.hasAgenda()) {
            items.addAll(new MeetingAgendaText(this).sections());
        } else if (kind == MeetingMailKind.RESULTS) {
            items.addAll(new MeetingResultsText(this).sections());
        }
        return new MailContent(reader.contact().displayName(), facts.space(), title, items, null)
                .addressedTo(reader.contact());
    }

    private String buttonKey(MeetingMailKind kind) {
        if (kind == MeetingMailKind.RESULTS || kind == MeetingMailKind.ADDENDUM) {
            return "button.minutes";
        }
        return isPostal() && kind.asksToTakePart() ? "button.vote" : "button.meeting";
    }

    /**
     * The meeting's latest history step of this kind before the mail was queued. Falls back to the
     * first one, because the services' clocks may differ.
     */
    private Optional<MeetingStep> step(StepKind kind, MeetingMail mail) {
        return facts.meeting().steps().reversed().stream()
                .filter(step -> step.kind() == kind && !step.at().isAfter(mail.at()))
                .findFirst()
                .or(() -> facts.meeting().step(kind));
    }

    private boolean isPostponement(MeetingMail mail) {
        return mail.kind() == MeetingMailKind.CORRECTED
                && step(StepKind.CORRECTED, mail)
                        .map(MeetingStep::correction)
                        .filter(correction -> correction.parts().contains(CorrectedPart.START))
                        .isPresent();
    }

    private List<String> correctionLines(MeetingMail mail) {
        List<String> lines = new ArrayList<>();
        step(StepKind.CORRECTED, mail)
                .ifPresent(step -> {
                    MeetingCorrection correction = Objects.requireNonNull(step.correction());
                    String parts =
                            correction.parts().stream()
                                    .map(part -> text("meeting.part." + part))
                                    .distinct()
                                    .collect(Collectors.joining(" · "));
                    lines.add(text("meeting.CORRECTED.text", "parts", parts));
                    if (isPostponement(mail)) {
                        lines.add(
                                text(
                                        "meeting.POSTPONED.text",
                                        "time",
                                        time(correction.before().startsAt())));
                    }
                    lines.addAll(lineIfPresent("news.reason", "reason", step.text()));
                });
        lines.addAll(invitation(mail.at()));
        return lines;
    }

    private List<String> lead(MeetingMail mail) {
        String key = "meeting." + mail.kind() + ".text";
        return switch (mail.kind()) {
            case NOTICE -> invitation(mail.at());
            case REMINDER ->
                    List.of(text("news.VOTE_ENDS_SOON.text", "end", time(details().endsAt())));
            case EXTENDED -> List.of(text(key, "end", time(details().endsAt())));
            case CORRECTED -> correctionLines(mail);
            case CANCELED, RESULTS, ADDENDUM -> List.of(text(key));
            case PROXY_GIVEN, PROXY_ENDED, PROXY_ENTERED ->
                    List.of(text(key, "name", nameOf(mail.otherId())));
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
        lines.addAll(lineIfPresent("meeting.place", "place", details().place()));
        lines.addAll(lineIfPresent("meeting.convener", "name", details().convener()));
        return lines;
    }

    private List<String> belowButton(MeetingMail mail) {
        return switch (mail.kind()) {
            case NOTICE, CORRECTED ->
                    Stream.of(
                                    linesOf(details().message()),
                                    lineIfPresent("meeting.joining", "how", details().joining()),
                                    proxyRuleLines())
                            .flatMap(List::stream)
                            .toList();
            case ADDENDUM ->
                    linesOf(step(StepKind.ADDENDUM, mail).map(MeetingStep::text).orElse(null));
            case PROXY_ENTERED -> List.of(text("meeting.proxy.wrong"));
            case CANCELED -> lineIfPresent("news.reason", "reason", facts.meeting().cancelReason());
            case LINK_USED, CODE_USED ->
                    List.of(
                            text(
                                    reader.contact().sharesAddress()
                                            ? "meeting.not-you"
                                            : "ballot.not-you"));
            case RESULTS ->
                    reader.invitation() == null ? List.of(text("meeting.wrong")) : List.of();
            case REMINDER, EXTENDED, PROXY_GIVEN, PROXY_ENDED -> List.of();
        };
    }

    private List<String> proxyRuleLines() {
        Integer limit = details().proxyLimit();
        if (isPostal() || (limit != null && limit == 0)) {
            return List.of();
        }
        return List.of(
                limit == null
                        ? text("meeting.proxies")
                        : text("meeting.proxies.limit", "limit", limit.toString()));
    }

    String numbered(MeetingItem item, MeetingText text) {
        String number = facts.meeting().numberOf(item);
        return number
                + (number.matches(".*\\d") ? ". " : " ")
                + Phrases.isolated(language(), text.title());
    }

    String nameOf(@Nullable UUID id) {
        return Optional.ofNullable(id)
                .map(facts.proxyContacts()::get)
                .map(Contact::label)
                .orElseGet(() -> text("someone"));
    }

    private List<String> linesOf(@Nullable String written) {
        return written == null
                ? List.of()
                : written.lines()
                        .filter(line -> !line.isBlank())
                        .map(line -> Phrases.isolated(language(), line))
                        .toList();
    }

    List<String> lineIfPresent(String key, String name, @Nullable String value) {
        return value == null || value.isBlank() ? List.of() : List.of(text(key, name, value));
    }

    String time(Instant instant) {
        String own = reader.contact().timeZone();
        return times.withYear(instant, language(), own == null ? facts.timeZone() : own);
    }

    private boolean isPostal() {
        return details().form() == MeetingForm.POSTAL;
    }

    private MeetingDetails details() {
        return facts.meeting().details();
    }

    Language language() {
        return Language.of(reader.contact().locale());
    }

    String text(String key) {
        return phrases.text(language(), key);
    }

    String text(String key, String name, String value) {
        return phrases.text(language(), key, Map.of(name, value));
    }
}
