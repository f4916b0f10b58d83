package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.meeting.MeetingOrder.Ending;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.VoteEntries;
import com.rechain.dao.tally.verify.meeting.StepOrderCheck.VoteLogSpan;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Checks a meeting's canceled vote, whose archive contains only log files. */
final class CanceledVoteCheck {

    private CanceledVoteCheck() {}

    /** Returns the vote's log positions and times; empty after a discrepancy. */
    static Optional<VoteLogSpan> check(
            Archive archive, UUID voteId, UUID meetingId, VoteEntries entries, Findings findings) {
        LoggedRecords records = LoggedRecords.check(archive, voteId, entries, findings);
        boolean isCanceled =
                records.beginWith(Kind.PUBLISHED)
                        && records.all()
                                .getFirst()
                                .path("meetingId")
                                .asText()
                                .equals(meetingId.toString())
                        && records.of(Kind.CANCELED).size() == 1
                        && Stream.concat(Stream.of(Kind.RESULT), MeetingCheck.KINDS.stream())
                                .allMatch(kind -> records.of(kind).isEmpty())
                        && !archive.has(ArchiveFile.RESULT)
                        && !archive.has(ArchiveFile.PAGE);
        if (!findings.require(
                isCanceled,
                "The vote %s is shown as canceled, and the log says otherwise.",
                voteId)) {
            return Optional.empty();
        }
        JsonNode published = records.all().getFirst();
        JsonNode by = records.of(Kind.CANCELED).getFirst().path("by");
        findings.note(
                "The vote on %s (%s) was canceled after %,d ballots, by %s.",
                published.path("title").asText(),
                voteId,
                records.of(Kind.BALLOT).size(),
                by.isMissingNode()
                        ? "someone whom the log does not name"
                        : by.asText("the platform"));
        JsonNode reason = records.of(Kind.CANCELED).getFirst().path("reason");
        if (reason.isTextual()) {
            findings.note("The reason given: %s", reason.asText());
        }
        findings.caveat("A vote was canceled.");
        return Optional.of(
                new VoteLogSpan(
                        entries.firstPosition(),
                        records.positionOf(Kind.ELECTORATE).orElse(Long.MAX_VALUE),
                        records.positionOf(Kind.CANCELED).orElseThrow(),
                        Ending.CANCELED,
                        Fields.instant(published, "startsAt"),
                        published.has("heldAt")
                                ? Optional.of(Fields.instant(published, "heldAt"))
                                : Optional.empty(),
                        !by.isMissingNode()));
    }
}
