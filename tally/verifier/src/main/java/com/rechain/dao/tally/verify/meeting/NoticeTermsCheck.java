package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.RecordCheck.Logged;
import com.rechain.dao.tally.verify.statement.Remark;
import com.rechain.dao.tally.verify.statement.Statements;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

/**
 * Checks that a vote keeps to the terms in the meeting's notice: space, times, paper ballots and
 * proxy limit. They also apply to amendments and added items.
 */
record NoticeTermsCheck(JsonNode notice, Statements statements, Findings findings) {

    /** How long a vote in a live meeting lasts if the chair does not close it. */
    private static final Duration DEFAULT_VOTE_DURATION = Duration.ofHours(2);

    /** Prints the terms, for members to compare with the notice that they received. */
    void printTerms(UUID meetingId) {
        findings.note("Meeting: %s (%s)", Fields.text(notice, "title"), meetingId);
        findings.note(
                "Its notice of %s has the form %s, from %s to %s. Place: %s. Paper: %s. Proxies for one holder: %s.",
                Fields.instant(notice, "at"),
                Fields.text(notice, "form"),
                Fields.instant(notice, "startsAt"),
                Fields.instant(notice, "endsAt"),
                notice.path("place").asText("none"),
                notice.path("paper").asText().equals("true") ? "allowed" : "not allowed",
                notice.path("proxyLimit").asText("any number"));
    }

    void check(MeetingVote vote) {
        Rules rules = vote.shown().rules();
        String proxyLimit =
                rules.delegation().depth() == 0
                        ? "0"
                        : rules.toJson().at("/delegation/mostOwners").textValue();
        findings.require(
                vote.shown().frame().spaceId().equals(Fields.id(notice, "spaceId"))
                        && vote.start()
                                .plus(JournalCheck.MAX_CLOCK_SKEW)
                                .isAfter(Fields.instant(notice, "at"))
                        && rules.allowsPaper() == notice.path("paper").asText().equals("true")
                        && Objects.equals(proxyLimit, notice.path("proxyLimit").textValue()),
                "The vote does not keep to the notice in its space, its time, paper or the limit of proxies.");
        if (vote.start().isBefore(Fields.instant(notice, "startsAt"))) {
            findings.note("The vote began at %s, before the time in the notice.", vote.start());
            statements.add(vote.shown().id(), Remark.EARLY);
        }
        boolean isPostal = JournalCheck.isPostal(notice);
        Instant due =
                isPostal
                        ? Fields.instant(notice, "endsAt")
                        : vote.start().plus(DEFAULT_VOTE_DURATION);
        if (vote.heldAt().isEmpty() && vote.end().isAfter(due)) {
            statements.add(vote.shown().id(), Remark.EXTENDED);
        }
        if (!isPostal) {
            remarkTimes(vote);
        }
    }

    private void remarkTimes(MeetingVote vote) {
        if (vote.start().isAfter(Fields.instant(notice, "endsAt"))) {
            statements.add(vote.shown().id(), Remark.LATE);
        }
        // Ignores the scheduled end, because the operator controls that too.
        if (vote.heldAt().isEmpty()
                && vote.end().isBefore(vote.start().plus(DEFAULT_VOTE_DURATION))) {
            statements
                    .of(vote.shown().id())
                    .filter(statement -> !statement.haveAllVoted())
                    .ifPresent(statement -> statement.add(Remark.CLOSED_EARLY));
        }
    }

    /** Checks that the first vote on a postal item was open for all of the announced time. */
    void checkPostalWindow(MeetingVote vote) {
        Instant end = vote.shown().frame().scheduledEndsAt();
        for (Logged move : vote.records().all(Kind.END_MOVED)) {
            Instant next = Fields.instant(move.fields(), "endsAt");
            findings.require(!next.isBefore(end), "A postal vote was cut short.");
            end = next;
        }
        findings.require(
                vote.heldAt().isEmpty()
                        && !vote.start().isAfter(Fields.instant(notice, "startsAt"))
                        && !end.isBefore(Fields.instant(notice, "endsAt")),
                "A postal vote was not open for all of the time in the notice.");
    }
}
