package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.tally.meeting.JournalLine;
import java.util.Objects;
import java.util.UUID;

/**
 * A stored entry of a meeting's journal.
 *
 * @param number counts the meeting's entries, from 1
 * @param isPending whether it is a proxy that waits for a second officer, or the withdrawal of one
 */
public record JournalEntry(int number, boolean isPending, JournalLine line) {
    /** The holder. Only a proxy has one. */
    public UUID holderId() {
        return Objects.requireNonNull(line.holderId());
    }

    public boolean isProxy() {
        return line.kind() == JournalLine.Kind.PROXY;
    }
}
