package com.rechain.dao.voting.meeting.desk.journal;

import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A meeting's attendance log (journal), with the entries that one request has added so far. */
final class JournalDraft {
    /** Keeps one member from filling the journal. The desk can still enter lines about them. */
    static final int MAX_OWN_ENTRIES = 100;

    static final int MAX_ENTRIES = 50_000;

    private final MeetingFloorState floor;
    private final CheckInDeskState desk;
    private final UUID by;
    private final List<JournalEntry> added = new ArrayList<>();

    JournalDraft(MeetingFloorState floor, UUID by) {
        this.floor = floor;
        this.desk = floor.desk();
        this.by = by;
    }

    List<JournalEntry> added() {
        return added;
    }

    Optional<JournalEntry> waiting(int number) {
        return Stream.concat(desk.pendingProxies().values().stream(), desk.corrections().stream())
                .filter(entry -> entry.number() == number)
                .findFirst();
    }

    boolean wasConfirmed(JournalEntry entry) {
        Stream<JournalEntry> since =
                desk.entries().stream()
                        .skip(entry.number())
                        .filter(later -> !desk.isUndone(later.number()));
        if (entry.isCorrection()) {
            return since.anyMatch(later ->
                    Objects.equals(entry.correction(), later.correction())
                            && later.line().confirmedBy() != null);
        }
        return entry.isProxy()
                && since.anyMatch(later ->
                        later.isProxy()
                                && !later.isPending()
                                && later.line().memberId().equals(entry.line().memberId())
                                && later.holderId().equals(entry.holderId()));
    }

    ProxyRules rules(Collection<JournalEntry> waiting) {
        return new ProxyRules(
                floor.meeting().details().proxyLimit(),
                Stream.concat(linesInForce(added), waiting.stream().map(JournalEntry::line))
                        .toList());
    }

    MemberJournal journalOf(UUID member) {
        return MemberJournal.of(member, linesInForce(added));
    }

    /**
     * The lines in force after adding {@code more}. Cheaper than a new {@link CheckInDeskState}.
     */
    Stream<JournalLine> linesInForce(List<JournalEntry> more) {
        Set<Integer> undone =
                more.stream()
                        .filter(JournalEntry::isUndo)
                        .map(entry -> Objects.requireNonNull(entry.undoes()))
                        .collect(Collectors.toSet());
        return Stream.concat(desk.entries().stream(), more.stream())
                .filter(entry ->
                        !entry.isPending()
                                && desk.isStanding(entry)
                                && !undone.contains(entry.number()))
                .map(JournalEntry::line);
    }

    /** The member's corrections that are still pending. */
    List<JournalEntry> correctionsOf(UUID member) {
        return desk.corrections().stream()
                .filter(entry -> entry.line().memberId().equals(member))
                .filter(entry ->
                        added.stream()
                                .noneMatch(later ->
                                        Objects.equals(entry.correction(), later.correction())))
                .toList();
    }

    void add(boolean isPending, JournalLine line, @Nullable Integer correction) {
        add(new JournalEntry(nextNumber(), isPending, line, correction));
    }

    void add(JournalEntry entry) {
        if (desk.size() >= MAX_ENTRIES
                || (entry.memberId().equals(by) && ownEntries() >= MAX_OWN_ENTRIES)) {
            throw VotingProblem.JOURNAL_FULL.exception(
                    "A journal takes %d entries, and %d that members make about themselves. Ask the desk."
                            .formatted(MAX_ENTRIES, MAX_OWN_ENTRIES));
        }
        added.add(entry);
    }

    int nextNumber() {
        return desk.size() + added.size() + 1;
    }

    private long ownEntries() {
        return desk.entries().stream()
                .map(JournalEntry::line)
                .filter(line -> line.by().equals(by) && line.memberId().equals(by))
                .count();
    }
}
