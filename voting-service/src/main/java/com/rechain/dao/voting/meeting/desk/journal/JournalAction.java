package com.rechain.dao.voting.meeting.desk.journal;

import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The entries that one request has added to a meeting's attendance log about one member, such as an
 * arrival with the end of the member's proxy. They form one action ("act"), and are undone
 * together.
 */
public record JournalAction(List<JournalEntry> entries) {

    /** The acts that are not undone, in the order of entry. */
    public static List<JournalAction> allOf(CheckInDeskState desk) {
        List<JournalAction> acts = new ArrayList<>();
        for (JournalEntry entry : desk.entries()) {
            if (desk.isStanding(entry)) {
                if (acts.isEmpty() || !acts.getLast().isContinuedBy(entry.line())) {
                    acts.add(new JournalAction(new ArrayList<>()));
                }
                acts.getLast().entries.add(entry);
            }
        }
        return acts;
    }

    public UUID memberId() {
        return entries.getFirst().memberId();
    }

    /** The entry that was requested; the others are its side effects. */
    public JournalEntry main() {
        return entries.stream()
                .filter(entry -> entry.isProxy() || entry.line().kind() == JournalLine.Kind.IN)
                .findFirst()
                .orElse(entries.getLast());
    }

    boolean has(@Nullable Integer number) {
        return number != null && entries.stream().anyMatch(entry -> entry.number() == number);
    }

    /** Whether all its entries are pending, and so absent from the archive. */
    boolean isPending() {
        return entries.stream().allMatch(JournalEntry::isPending);
    }

    /**
     * The only person who can undo this act; null if any officer can. Officers cannot undo what a
     * member entered about themselves. Nor can they undo another officer's pending act: that is not
     * archived, so they could restore a withdrawn entry and confirm it without a trace.
     */
    public @Nullable UUID onlyBy() {
        JournalLine line = entries.getFirst().line();
        boolean isOwn = line.by().equals(line.memberId()) && line.confirmedBy() == null;
        return isOwn || isPending() ? actor(line) : null;
    }

    private boolean isContinuedBy(JournalLine next) {
        JournalLine last = entries.getLast().line();
        return last.memberId().equals(next.memberId())
                && last.at().equals(next.at())
                && actor(last).equals(actor(next));
    }

    private static UUID actor(JournalLine line) {
        return Objects.requireNonNullElse(line.confirmedBy(), line.by());
    }
}
