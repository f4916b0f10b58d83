package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.tally.meeting.JournalLine;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A stored entry of a meeting's journal, the log of arrivals, departures and proxies.
 *
 * @param number the position among the meeting's entries, from 1
 * @param isPending whether it is not effective: it awaits a second officer, or undoes an entry that
 *     does
 * @param correction the number of the correction that this entry is, confirms or discards. A
 *     correction would change an earlier vote, and so needs a second officer
 * @param undoes the number of the entry that it undoes or, as a correction, asks to undo
 * @param isPostponed whether the undo was caused by a postponement rather than an officer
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

    /** Whether this entry has undone another one. */
    public boolean isUndo() {
        return undoes != null && !isCorrection();
    }

    /** The proxy holder. Throws unless this entry is a proxy. */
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

    /** The line for an entry that undoes this one: a copy with a new time and author. */
    public JournalLine undoLine(Instant at, UUID by, @Nullable UUID confirmedBy) {
        return new JournalLine(
                line.kind(), line.memberId(), line.holderId(), at, line.heldAt(), by, confirmedBy);
    }
}
