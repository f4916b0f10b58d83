package com.rechain.dao.notification.mail.meeting.compose;

import com.rechain.dao.notification.facts.client.MeetingBallotsApi.NamedBallot;
import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.notification.mail.render.MailContent.Item;
import com.rechain.dao.notification.mail.voteresult.ResultText;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Builds the sections of a meeting's results mail: each vote's result and the reader's ballots. */
record MeetingResultsText(MeetingMailText mail) {

    List<Item> sections() {
        return mail.facts().meeting().items().stream()
                .flatMap(item -> item.allVotes().map(vote -> result(item, vote)))
                .toList();
    }

    /** Whether a later vote replaces this one. A second round does not replace a first round. */
    private static boolean isSuperseded(MeetingItem item, MeetingVote vote) {
        List<MeetingVote> votes =
                item.amendments().stream()
                        .map(MeetingAmendment::votes)
                        .filter(some -> some.contains(vote))
                        .findFirst()
                        .orElse(item.votes());
        return votes.stream()
                .skip(votes.indexOf(vote) + 1L)
                .anyMatch(later ->
                        !later.countsForNothing()
                                && (later.kind() == MeetingVote.VoteKind.AGAIN
                                        || later.kind() == vote.kind()));
    }

    private Item result(MeetingItem item, MeetingVote vote) {
        if (vote.countsForNothing()) {
            List<String> lines =
                    new ArrayList<>(
                            List.of(
                                    mail.text(
                                            vote.noBallots()
                                                    ? "result.no-ballots.text"
                                                    : "news.RESULT.CANCELED.text")));
            lines.addAll(mail.lineIfPresent("news.reason", "reason", vote.cancelReason()));
            return Item.section(heading(item, vote), lines, List.of(), List.of());
        }
        ResultResponse result = mail.facts().results().get(vote.proposalId());
        if (result == null) {
            return Item.section(
                    heading(item, vote),
                    List.of(mail.text("news.RESULT." + vote.outcome() + ".text")),
                    List.of(),
                    List.of());
        }
        ResultText words = new ResultText(result, mail.phrases(), mail.language(), Map.of());
        List<String> lead = new ArrayList<>(words.lead());
        if (isSuperseded(item, vote)) {
            lead.addFirst(mail.text("meeting.superseded"));
        }
        if (mail.reader().invitation() == null) {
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
                                mail.numbered(
                                        item,
                                        amendment
                                                .map(MeetingAmendment::text)
                                                .orElse(item.text()))));
        amendment.ifPresent(_ -> parts.add(mail.text("meeting.amendment")));
        if (vote.kind() != MeetingVote.VoteKind.FIRST) {
            parts.add(mail.text("meeting.vote." + vote.kind()));
        }
        if (!item.inNotice()) {
            parts.add(mail.text("meeting.not-in-notice"));
        }
        if (vote.heldAt() != null) {
            parts.add(mail.text("meeting.afterwards"));
        }
        return String.join(" · ", parts);
    }

    private List<String> ballots(MeetingVote vote) {
        List<String> lines =
                mail
                        .facts()
                        .ballots()
                        .getOrDefault(mail.reader().contact().id(), List.of())
                        .stream()
                        .filter(one -> one.proposalId().equals(vote.proposalId()))
                        .map(this::ballot)
                        .toList();
        return lines.isEmpty() ? List.of(mail.text("meeting.ballot.none")) : lines;
    }

    private String ballot(NamedBallot ballot) {
        String choice = Objects.requireNonNullElse(ballot.choice(), "");
        String proxyHolder = mail.nameOf(ballot.holderId());
        return mail.phrases()
                .text(
                        mail.language(),
                        "meeting.ballot." + ballot.way(),
                        Map.of(
                                "time",
                                mail.time(ballot.castAt()),
                                "holder",
                                proxyHolder,
                                "choice",
                                mail.phrases().has("side." + choice)
                                        ? mail.text("side." + choice)
                                        : choice));
    }
}
