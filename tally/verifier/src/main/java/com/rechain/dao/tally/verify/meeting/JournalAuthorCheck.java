package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.meeting.JournalFile;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Checks that each line of a meeting's attendance log ("journal") was entered by an authorised
 * person, or results from the notice or a postponement.
 *
 * @param notices the meeting's notice, followed by its corrections
 */
record JournalAuthorCheck(
        JournalFile file, List<JsonNode> notices, Officers officers, Findings findings) {

    void check() {
        Set<Integer> undone = new HashSet<>();
        for (int index = 0; index < file.size(); index++) {
            JournalFile.Entry entry = file.entries().get(index);
            Integer undoes = entry.undoes();
            boolean isWellFormed =
                    undoes == null
                            ? !entry.postponed()
                            : undoes >= 1
                                    && undoes <= index
                                    && undone.add(undoes)
                                    && repeats(entry, file.entries().get(undoes - 1));
            if (findings.require(
                    isWellFormed,
                    "Line %d of the journal does not undo an earlier line that still holds.",
                    index + 1)) {
                checkAuthor(entry);
            }
        }
    }

    private static boolean repeats(JournalFile.Entry undo, JournalFile.Entry earlier) {
        return earlier.undoes() == null
                && undo.carriedFrom() == null
                && undo.line().kind() == earlier.line().kind()
                && undo.line().memberId().equals(earlier.line().memberId())
                && Objects.equals(undo.line().holderId(), earlier.line().holderId());
    }

    private void checkAuthor(JournalFile.Entry entry) {
        JournalLine line = entry.line();
        Integer undoes = entry.undoes();
        if (entry.postponed() || entry.carriedFrom() != null) {
            findings.require(
                    entry.postponed() ? isPostponement(line.at()) : isCarriedOver(line),
                    "The journal's line %s of %s does not follow from the notice or a postponement.",
                    line.kind(),
                    line.memberId());
        } else {
            findings.require(
                    undoes == null
                            ? mayEnter(line)
                            : mayUndo(line, file.entries().get(undoes - 1).line()),
                    "The journal's line %s of %s lacks an officer, or a second one.",
                    line.kind(),
                    line.memberId());
        }
    }

    private boolean mayEnter(JournalLine line) {
        boolean isOwn = line.by().equals(line.memberId());
        boolean isOfOfficer = officers.include(line.by());
        return switch (line.kind()) {
            case IN -> isOfOfficer || (isOwn && hasBeenOnline());
            case OUT, PROXY_ENDED -> isOfOfficer || isOwn;
            case PROXY ->
                    isOwn
                            || (isOfOfficer
                                    && officers.include(line.confirmedBy())
                                    && !line.by().equals(line.confirmedBy()));
        };
    }

    /** An officer may undo a line, unless another member entered it for themselves. */
    private boolean mayUndo(JournalLine undo, JournalLine earlier) {
        boolean isOwn = earlier.by().equals(earlier.memberId()) && earlier.confirmedBy() == null;
        return officers.include(undo.by()) && (!isOwn || undo.by().equals(earlier.by()));
    }

    /** Any version of the notice counts: the log does not show which one applied to a line. */
    private boolean hasBeenOnline() {
        return notices.stream()
                .map(notice -> Fields.text(notice, "form"))
                .anyMatch(Set.of("ONLINE", "HYBRID")::contains);
    }

    private boolean isCarriedOver(JournalLine line) {
        return line.kind() == JournalLine.Kind.PROXY
                && line.heldAt() == null
                && !line.at().isAfter(Fields.instant(notices.getFirst(), "at"));
    }

    private boolean isPostponement(Instant at) {
        return IntStream.range(1, notices.size())
                .filter(i ->
                        !notices.get(i)
                                .path("startsAt")
                                .equals(notices.get(i - 1).path("startsAt")))
                .anyMatch(i -> Fields.instant(notices.get(i), "at").equals(at));
    }
}
