package com.rechain.dao.tally.verify.check;

import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.rules.EndingRule;
import com.rechain.dao.tally.verify.check.RecordCheck.Logged;
import java.time.Instant;
import java.util.stream.Stream;

/** Checks that a vote has ended when the log says, and as its rules allow. */
final class VoteEndCheck {

    private VoteEndCheck() {}

    static void run(ShownVote vote, RecordCheck records, Findings findings) {
        Instant end = vote.frame().endsAt();
        Instant scheduled = vote.frame().scheduledEndsAt();
        Stream.concat(records.all(Kind.PUBLISHED).stream(), records.all(Kind.END_MOVED).stream())
                .reduce((_, later) -> later)
                .ifPresent(last -> records.compare(last, "endsAt", end, "end"));
        EndingRule ending = vote.rules().ending();
        boolean hasChair = vote.rules().chairEnds();
        boolean isAllowed =
                hasChair
                        || ((ending.mayEndEarly() || !end.isBefore(scheduled))
                                && !end.isAfter(scheduled.plusSeconds(ending.extensionSeconds())));
        findings.require(
                isAllowed
                        && records.all(Kind.END_MOVED).stream()
                                .allMatch(move ->
                                        move.fields().path("reason").asText().equals("CHAIR")
                                                        == hasChair
                                                && move.fields().has("by") == hasChair),
                "The end was moved from %s to %s, which the rules do not allow.",
                scheduled,
                end);
        if (hasChair) {
            findings.require(
                    Fields.ofRecords(() -> areInTime(records, scheduled)),
                    "The chair has moved the end after the vote had ended, or into the past.");
        }
        if (!end.equals(scheduled)) {
            findings.note("The vote ended at %s instead of %s.", end, scheduled);
        }
        findings.require(
                records.all(Kind.CANCELED).isEmpty(), "The log says that this vote was canceled.");
    }

    private static boolean areInTime(RecordCheck records, Instant scheduled) {
        Instant end = scheduled;
        for (Logged move : records.all(Kind.END_MOVED)) {
            Instant at = Fields.instant(move.fields(), "at");
            Instant next = Fields.instant(move.fields(), "endsAt");
            boolean isLate =
                    !records.isBeforeCount(move.number())
                            || records.all(Kind.PAPER).stream()
                                    .anyMatch(sheet -> sheet.number() < move.number());
            if (isLate || !at.isBefore(end) || next.isBefore(at)) {
                return false;
            }
            end = next;
        }
        return true;
    }
}
