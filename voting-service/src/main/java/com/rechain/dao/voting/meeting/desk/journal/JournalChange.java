package com.rechain.dao.voting.meeting.desk.journal;

import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.meeting.request.FieldProblems;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides which entries one request adds to a meeting's journal (its log of check-ins and proxies).
 * A request that changes nothing adds none, and a refusal is thrown as a problem. Pure.
 *
 * <p>A single officer cannot change a vote by backdating or undoing a line. Such a request is kept
 * as a correction, and is applied when a second officer confirms it.
 */
public final class JournalChange {
    private final MeetingFloorState floor;
    private final CheckInDeskState desk;
    private final UUID by;
    private final Instant now;
    private final @Nullable Instant heldAt;
    private final Map<UUID, Instant> ends;
    private final JournalDraft draft;
    private final JournalTimeCheck window;

    /**
     * Starts the change of one request.
     *
     * @param heldAt when it happened, if the entry is backdated
     * @param ends the end of each ended vote; needed only with {@code heldAt} or for an undo
     */
    public JournalChange(
            MeetingFloorState floor,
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
        draft = new JournalDraft(floor, by);
        window = new JournalTimeCheck(floor, this.now, heldAt);
    }

    public List<JournalEntry> entries() {
        return draft.added();
    }

    /**
     * Throws if the request became a correction. For clients that do not support corrections and
     * would assume that the line is in force.
     */
    public void requireNoCorrection() {
        if (draft.added().stream().anyMatch(JournalEntry::isCorrection)) {
            throw VotingProblem.SECOND_OFFICER_NEEDED.exception(
                    "This line would change a vote. Send it with mayWait, and let another officer confirm it.");
        }
    }

    public void join() {
        if (!floor.canJoin(now)) {
            throw VotingProblem.JOIN_CLOSED.exception(
                    "You can join an online or hybrid meeting from an hour before its start until its end. In a hall, the desk checks you in.");
        }
        checkIn(by);
    }

    public void checkIn(UUID member) {
        window.requireLiveMeeting();
        JournalEntry waiting = desk.pendingProxies().get(member);
        // Keep a backdated proxy: it still counts until the arrival.
        if (waiting != null
                && waiting.line().heldAt() == null
                && !waiting.line().at().isAfter(when())) {
            withdrawWaiting(member);
        }
        enter(JournalLine.Kind.IN, member);
    }

    public void checkOut(UUID member) {
        window.requireLiveMeeting();
        enter(JournalLine.Kind.OUT, member);
    }

    /** Enters a proxy. It waits for a second officer unless the member enters it now themselves. */
    public void giveProxy(UUID member, UUID holder) {
        window.requireOpen();
        if (member.equals(holder)) {
            throw FieldProblems.of("holderId", "self", "A member cannot hold their own proxy.");
        }
        JournalEntry waiting = desk.pendingProxies().get(member);
        boolean waits = !member.equals(by) || heldAt != null;
        if (holder.equals(desk.journal().proxiesAt(when()).get(member))
                || (waits
                        && waiting != null
                        && waiting.holderId().equals(holder)
                        && Objects.equals(waiting.line().heldAt(), heldAt))) {
            return;
        }
        JournalLine proxy = line(JournalLine.Kind.PROXY, member, holder);
        // Officers' entries are also checked against pending proxies, to show conflicts early. A
        // member's own proxy is not, or a single officer could block it.
        checkProxyRules(proxy, waits ? desk.pendingProxies().values() : List.of());
        if (!waits) {
            apply(proxy, null);
            return;
        }
        // A backdated proxy ends the old one only when it is confirmed.
        if (heldAt == null) {
            enter(JournalLine.Kind.PROXY_ENDED, member);
        }
        draft.add(true, proxy, null);
    }

    public void endProxy(UUID member) {
        window.requireOpen();
        if (desk.pendingProxies().containsKey(member)) {
            withdrawWaiting(member);
        }
        enter(JournalLine.Kind.PROXY_ENDED, member);
    }

    /** Confirms the waiting proxy or correction with this number. */
    public void confirm(int number) {
        window.requireNotOver();
        if (draft.waiting(number).isEmpty()
                && number <= desk.size()
                && draft.wasConfirmed(desk.entries().get(number - 1))) {
            return;
        }
        JournalEntry entry =
                draft.waiting(number)
                        .orElseThrow(() ->
                                VotingProblem.PROXY_CHANGED.exception(
                                        "Entry %d does not wait for a confirmation. Read the desk again."
                                                .formatted(number)));
        JournalLine entered = entry.line();
        if (entered.by().equals(by)) {
            throw VotingProblem.SECOND_OFFICER_NEEDED.exception(
                    "You have made entry %d, so another officer must confirm it."
                            .formatted(number));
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
            checkProxyRules(confirmed, List.of());
            apply(confirmed, null);
        } else if (!apply(confirmed, number)
                && draft.correctionsOf(entered.memberId()).getFirst().equals(entry)) {
            // Resolve it as a no-op: it changes nothing and depends on no earlier correction.
            draft.add(true, confirmed, number);
        }
    }

    private void confirmUndo(int request, int number, JournalLine confirmed) {
        CheckInDeskState current = desk.with(draft.added());
        if (current.isUndone(number)) {
            draft.add(true, confirmed, request);
        } else {
            new JournalUndo(current, number)
                    .entries(draft.rules(List.of()), now, confirmed.by(), by, request)
                    .forEach(draft::add);
        }
    }

    /** Undoes the act that contains the entry with this number. */
    public void undo(int number) {
        window.requireNotOver();
        if (desk.isUndone(number)) {
            return;
        }
        JournalUndo undo = new JournalUndo(desk, number);
        undo.requireAllowed(by);
        UUID member = undo.act().memberId();
        List<JournalEntry> entries = undo.entries(draft.rules(List.of()), now, by, null, null);
        MemberJournal after = MemberJournal.of(member, draft.linesInForce(entries));
        if (!draft.journalOf(member).differsIn(VotePeriod.allOf(floor, ends), after)) {
            entries.forEach(draft::add);
        } else if (draft.correctionsOf(member).stream()
                .noneMatch(one -> undo.act().has(one.undoes()))) {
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
            draft.add(
                    new JournalEntry(
                            draft.nextNumber(),
                            true,
                            request,
                            draft.nextNumber(),
                            main.number(),
                            false,
                            null));
        }
    }

    /** Discards the proxy or correction with this number, if it is pending. */
    public void discard(int number) {
        window.requireNotOver();
        draft.waiting(number)
                .ifPresent(entry -> {
                    if (entry.isProxy()) {
                        withdrawWaiting(entry.line().memberId());
                    } else {
                        draft.add(
                                true,
                                line(
                                        entry.line().kind(),
                                        entry.memberId(),
                                        entry.line().holderId()),
                                number);
                    }
                });
    }

    /**
     * Applies a line, or stores it as a correction. A backdated line also becomes a correction if
     * the member has pending ones, because it may depend on them.
     */
    private void enter(JournalLine.Kind kind, UUID member) {
        JournalLine request = line(kind, member, null);
        MemberJournal known = draft.journalOf(member);
        List<JournalEntry> earlier =
                draft.correctionsOf(member).stream()
                        .filter(entry -> entry.undoes() == null)
                        .toList();
        if (heldAt == null
                || (earlier.isEmpty()
                        && !known.differsIn(VotePeriod.allOf(floor, ends), known.after(request)))) {
            apply(request, null);
            return;
        }
        for (JournalEntry correction : earlier) {
            known = known.after(correction.line());
        }
        if (!known.effectOf(request).isEmpty()) {
            draft.add(true, request, draft.nextNumber());
        }
    }

    /** Adds the lines that a request causes; returns false if there are none. */
    private boolean apply(JournalLine request, @Nullable Integer correction) {
        List<JournalLine> lines = draft.journalOf(request.memberId()).effectOf(request);
        lines.forEach(line -> draft.add(false, line, correction));
        return !lines.isEmpty();
    }

    private void checkProxyRules(JournalLine proxy, Collection<JournalEntry> waiting) {
        MemberJournal before = draft.journalOf(proxy.memberId());
        draft.rules(waiting).check(before, before.after(proxy));
    }

    private void withdrawWaiting(UUID member) {
        draft.add(true, line(JournalLine.Kind.PROXY_ENDED, member, null), null);
    }

    private Instant when() {
        return heldAt == null ? now : heldAt;
    }

    private JournalLine line(JournalLine.Kind kind, UUID member, @Nullable UUID holder) {
        return new JournalLine(kind, member, holder, now, heldAt, by, null);
    }
}
