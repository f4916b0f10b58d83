package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.tally.meeting.JournalLine;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A stored entry of a meeting's journal.
 *
 * @param number counts the meeting's entries, from 1
 * @param isPending whether it stays out of the journal: it waits for a second officer, or takes
 *     back an entry that does
 * @param correction its own number if it is a correction, which would change an earlier vote and so
 *     waits; or the number of the correction that it confirms or discards
 * @param undoes the number of the entry that it takes back, or as a correction asks to take back
 * @param isPostponed whether a postponement has taken that entry back, and not an officer
 * @param carriedFrom the earlier meeting in which a proxy was given
 */
public record JournalEntry(
        int number,
        boolean isPending,
        JournalLine line,
        @Nullable Integer correction,
        @Nullable Integer undoes,
        boolean isPostponed,
        @Nullable UUID carriedFrom) {

    public JournalEntry(
            int number, boolean isPending, JournalLine line, @Nullable Integer correction) {
        this(number, isPending, line, correction, null, false, null);
    }

    public UUID memberId() {
        return line.memberId();
    }

    public boolean isCorrection() {
        return correction != null && correction == number;
    }

    /** Whether it has taken an entry back. */
    public boolean isUndo() {
        return undoes != null && !isCorrection();
    }

    /** The holder. Only a proxy has one. */
    public UUID holderId() {
        return Objects.requireNonNull(line.holderId());
    }

    public boolean isProxy() {
        return line.kind() == JournalLine.Kind.PROXY && undoes == null;
    }

    /** Whether it is an arrival or a departure. */
    public boolean isAttendance() {
        return line.kind() == JournalLine.Kind.IN || line.kind() == JournalLine.Kind.OUT;
    }

    /** This entry's line as its undo repeats it. */
    public JournalLine repeated(Instant at, UUID by, @Nullable UUID confirmedBy) {
        return new JournalLine(
                line.kind(), line.memberId(), line.holderId(), at, line.heldAt(), by, confirmedBy);
    }
}
