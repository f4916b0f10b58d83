package com.rechain.dao.voting.meeting.desk.journal;

import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.meeting.DeskState;
import com.rechain.dao.voting.box.meeting.FloorState;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import com.rechain.dao.voting.box.meeting.NoticeEntries;
import com.rechain.dao.voting.meeting.floor.FieldProblems;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which entries one request adds to a journal. A request that changes nothing adds none,
 * and a refusal is thrown as a problem. Pure.
 *
 * <p>One officer never changes a vote by dating a line back or undoing one. Such a request is kept
 * as a correction, and is carried out when a second officer confirms it.
 */
public final class JournalChange {
    /** Keeps one member from filling the journal. The desk can still enter lines about them. */
    static final int MAX_OWN_ENTRIES = 100;

    static final int MAX_ENTRIES = 50_000;

    private final FloorState floor;
    private final DeskState desk;
    private final UUID by;
    private final Instant now;
    private final @Nullable Instant heldAt;
    private final Map<UUID, Instant> ends;
    private final List<JournalEntry> added = new ArrayList<>();

    /**
     * @param heldAt when it happened, if it is entered afterwards
     * @param ends of the votes that have ended; only read with {@code heldAt}, and for an undo
     */
    public JournalChange(
            FloorState floor,
            UUID by,
            Instant now,
            @Nullable Instant heldAt,
            Map<UUID, Instant> ends) {
        this.ends = ends;
        this.floor = floor;
        this.desk = floor.desk();
        this.by = by;
        this.heldAt = heldAt;
        // The clock of another instance may be ahead, and entries must keep their order.
        this.now =
                desk.size() == 0
                        ? now
                        : Collections.max(List.of(now, desk.entries().getLast().line().at()));
    }

    public List<JournalEntry> entries() {
        return added;
    }

    /** For a caller that does not know corrections, and would take the line as entered. */
    public void requireNoCorrection() {
        if (added.stream().anyMatch(JournalEntry::isCorrection)) {
            throw new ProblemException(
                    VotingProblem.SECOND_OFFICER_NEEDED.with(
                            "This line would change a vote. Send it with mayWait, and let another officer confirm it."));
        }
    }

    public void join() {
        if (!floor.canJoin(now)) {
            throw new ProblemException(
                    VotingProblem.JOIN_CLOSED.with(
                            "You can join an online or hybrid meeting from an hour before its start until its end. In a hall, the desk checks you in."));
        }
        checkIn(by);
    }

    public void checkIn(UUID member) {
        requireHall();
        JournalEntry waiting = desk.waiting().get(member);
        // A proxy that is entered afterwards still counts until the arrival.
        if (waiting != null
                && waiting.line().heldAt() == null
                && !waiting.line().at().isAfter(when())) {
            withdrawWaiting(member);
        }
        enter(JournalLine.Kind.IN, member);
    }

    public void checkOut(UUID member) {
        requireHall();
        enter(JournalLine.Kind.OUT, member);
    }

    /** A proxy that its giver enters is in force at once. Any other waits for a second officer. */
    public void giveProxy(UUID member, UUID holder) {
        requireOpen();
        if (member.equals(holder)) {
            throw FieldProblems.of("holderId", "self", "A member cannot hold their own proxy.");
        }
        JournalEntry waiting = desk.waiting().get(member);
        boolean waits = !member.equals(by) || heldAt != null;
        if (holder.equals(desk.journal().proxiesAt(when()).get(member))
                || (waits
                        && waiting != null
                        && waiting.holderId().equals(holder)
                        && Objects.equals(waiting.line().heldAt(), heldAt))) {
            return;
        }
        JournalLine proxy = line(JournalLine.Kind.PROXY, member, holder);
        // The desk learns of a conflict with a waiting proxy at once. That never blocks a member's
        // own proxy, because one officer can enter it.
        requireFit(proxy, waits ? desk.waiting().values() : List.of());
        if (!waits) {
            carryOut(proxy, null);
            return;
        }
        // For an earlier time, the old proxy ends with the confirmation of the new one.
        if (heldAt == null) {
            enter(JournalLine.Kind.PROXY_ENDED, member);
        }
        add(true, proxy, null);
    }

    public void endProxy(UUID member) {
        requireOpen();
        if (desk.waiting().containsKey(member)) {
            withdrawWaiting(member);
        }
        enter(JournalLine.Kind.PROXY_ENDED, member);
    }

    /** Confirms the waiting proxy or correction with this number. */
    public void confirm(int number) {
        requireNotOver();
        if (waiting(number).isEmpty()
                && number <= desk.size()
                && wasConfirmed(desk.entries().get(number - 1))) {
            return;
        }
        JournalEntry entry =
                waiting(number)
                        .orElseThrow(() ->
                                new ProblemException(
                                        VotingProblem.PROXY_CHANGED.with(
                                                "Entry %d does not wait for a confirmation. Read the desk again."
                                                        .formatted(number))));
        JournalLine entered = entry.line();
        if (entered.by().equals(by)) {
            throw new ProblemException(
                    VotingProblem.SECOND_OFFICER_NEEDED.with(
                            "You have made entry %d, so another officer must confirm it."
                                    .formatted(number)));
        }
        JournalLine confirmed =
                new JournalLine(
                        entered.kind(),
                        entered.memberId(),
                        entered.holderId(),
                        now,
                        entered.heldAt(),
                        entered.by(),
                        by);
        Integer undoes = entry.undoes();
        if (undoes != null) {
            confirmUndo(number, undoes, confirmed);
        } else if (entry.isProxy()) {
            requireFit(confirmed, List.of());
            carryOut(confirmed, null);
        } else if (!carryOut(confirmed, number)
                && correctionsOf(entered.memberId()).getFirst().equals(entry)) {
            // It changes nothing now, and no earlier correction waits on which it could build.
            add(true, confirmed, number);
        }
    }

    private void confirmUndo(int request, int number, JournalLine confirmed) {
        DeskState current = desk.with(added);
        if (current.isUndone(number)) {
            add(true, confirmed, request);
        } else {
            new Undo(current, number)
                    .entries(rules(List.of()), now, confirmed.by(), by, request)
                    .forEach(this::add);
        }
    }

    /** Takes back the act that has the entry with this number. */
    public void undo(int number) {
        requireNotOver();
        if (desk.isUndone(number)) {
            return;
        }
        Undo undo = new Undo(desk, number);
        undo.requireAllowed(by);
        UUID member = undo.act().memberId();
        List<JournalEntry> entries = undo.entries(rules(List.of()), now, by, null, null);
        MemberJournal after = MemberJournal.of(member, holding(entries));
        if (!journalOf(member).differsIn(VotePeriod.allOf(floor, ends), after)) {
            entries.forEach(this::add);
        } else if (correctionsOf(member).stream().noneMatch(one -> undo.act().has(one.undoes()))) {
            JournalEntry main = undo.act().main();
            JournalLine line = main.line();
            JournalLine request =
                    new JournalLine(
                            line.kind(),
                            member,
                            line.holderId(),
                            now,
                            line.effectiveAt(),
                            by,
                            null);
            add(
                    new JournalEntry(
                            nextNumber(), true, request, nextNumber(), main.number(), false, null));
        }
    }

    /** Drops the proxy or correction with this number, if it waits. */
    public void discard(int number) {
        requireNotOver();
        waiting(number)
                .ifPresent(entry -> {
                    if (entry.isProxy()) {
                        withdrawWaiting(entry.line().memberId());
                    } else {
                        add(
                                true,
                                line(
                                        entry.line().kind(),
                                        entry.memberId(),
                                        entry.line().holderId()),
                                number);
                    }
                });
    }

    private Optional<JournalEntry> waiting(int number) {
        return Stream.concat(desk.waiting().values().stream(), desk.corrections().stream())
                .filter(entry -> entry.number() == number)
                .findFirst();
    }

    private boolean wasConfirmed(JournalEntry entry) {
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

    /**
     * A line for an earlier time also waits behind the member's other corrections, on which it may
     * build.
     */
    private void enter(JournalLine.Kind kind, UUID member) {
        JournalLine request = line(kind, member, null);
        MemberJournal known = journalOf(member);
        List<JournalEntry> earlier =
                correctionsOf(member).stream().filter(entry -> entry.undoes() == null).toList();
        if (heldAt == null
                || (earlier.isEmpty()
                        && !known.differsIn(VotePeriod.allOf(floor, ends), known.after(request)))) {
            carryOut(request, null);
            return;
        }
        for (JournalEntry correction : earlier) {
            known = known.after(correction.line());
        }
        if (!known.effectOf(request).isEmpty()) {
            add(true, request, nextNumber());
        }
    }

    /** Returns whether the request has changed anything. */
    private boolean carryOut(JournalLine request, @Nullable Integer correction) {
        List<JournalLine> lines = journalOf(request.memberId()).effectOf(request);
        lines.forEach(line -> add(false, line, correction));
        return !lines.isEmpty();
    }

    private void requireFit(JournalLine proxy, Collection<JournalEntry> waiting) {
        MemberJournal before = journalOf(proxy.memberId());
        rules(waiting).check(before, before.after(proxy));
    }

    private ProxyRules rules(Collection<JournalEntry> waiting) {
        return new ProxyRules(
                floor.meeting().details().proxyLimit(),
                Stream.concat(holding(added), waiting.stream().map(JournalEntry::line)).toList());
    }

    private MemberJournal journalOf(UUID member) {
        return MemberJournal.of(member, holding(added));
    }

    /** The lines that hold with some new entries. It is cheaper than a new {@link DeskState}. */
    private Stream<JournalLine> holding(List<JournalEntry> more) {
        Set<Integer> undone =
                more.stream()
                        .filter(JournalEntry::isUndo)
                        .map(entry -> Objects.requireNonNull(entry.undoes()))
                        .collect(Collectors.toSet());
        return Stream.concat(desk.entries().stream(), more.stream())
                .filter(entry ->
                        !entry.isPending()
                                && desk.stands(entry)
                                && !undone.contains(entry.number()))
                .map(JournalEntry::line);
    }

    /** The member's corrections that still wait. */
    private List<JournalEntry> correctionsOf(UUID member) {
        return desk.corrections().stream()
                .filter(entry -> entry.line().memberId().equals(member))
                .filter(entry ->
                        added.stream()
                                .noneMatch(later ->
                                        Objects.equals(entry.correction(), later.correction())))
                .toList();
    }

    private void withdrawWaiting(UUID member) {
        add(true, line(JournalLine.Kind.PROXY_ENDED, member, null), null);
    }

    private void requireHall() {
        if (floor.isPostal()) {
            throw floor.refusal("A postal meeting records no attendance.");
        }
        requireOpen();
        Instant postponedAt =
                NoticeEntries.lastPostponement(floor.meeting().steps())
                        .map(MeetingStep::at)
                        .orElse(Instant.MIN);
        if (heldAt != null && heldAt.isBefore(postponedAt)) {
            throw FieldProblems.of(
                    "heldAt",
                    "held-at",
                    "Send a time between the postponement, at %s, and now.".formatted(postponedAt));
        }
    }

    private void requireOpen() {
        requireNotOver();
        if (heldAt == null && floor.meeting().state() == MeetingState.ENDED) {
            throw floor.refusal(
                    "The meeting has ended. Officers can still enter what happened, with heldAt.");
        }
        Instant noticedAt = floor.meeting().step(MeetingStep.StepKind.NOTICE).orElseThrow().at();
        if (heldAt != null && (heldAt.isBefore(noticedAt) || heldAt.isAfter(now))) {
            throw FieldProblems.of(
                    "heldAt",
                    "held-at",
                    "Send a time between the notice, at %s, and now.".formatted(noticedAt));
        }
    }

    private void requireNotOver() {
        if (floor.isOver()) {
            throw floor.refusal("The minutes are finished, or the meeting was called off.");
        }
        if (floor.isPostal() && !now.isBefore(floor.meeting().details().startsAt())) {
            throw floor.refusal(
                    "The proxies of a postal meeting are frozen at its start. An own ballot still takes one back. If paper is allowed, a later holder hands in the giver's paper ballot.");
        }
    }

    private Instant when() {
        return heldAt == null ? now : heldAt;
    }

    private JournalLine line(JournalLine.Kind kind, UUID member, @Nullable UUID holder) {
        return new JournalLine(kind, member, holder, now, heldAt, by, null);
    }

    private void add(boolean isPending, JournalLine line, @Nullable Integer correction) {
        add(new JournalEntry(nextNumber(), isPending, line, correction));
    }

    private void add(JournalEntry entry) {
        if (desk.size() >= MAX_ENTRIES
                || (entry.memberId().equals(by) && ownEntries() >= MAX_OWN_ENTRIES)) {
            throw new ProblemException(
                    VotingProblem.JOURNAL_FULL.with(
                            "A journal takes %d entries, and %d that members make about themselves. Ask the desk."
                                    .formatted(MAX_ENTRIES, MAX_OWN_ENTRIES)));
        }
        added.add(entry);
    }

    private int nextNumber() {
        return desk.size() + added.size() + 1;
    }

    private long ownEntries() {
        return desk.entries().stream()
                .map(JournalEntry::line)
                .filter(line -> line.by().equals(by) && line.memberId().equals(by))
                .count();
    }
}
