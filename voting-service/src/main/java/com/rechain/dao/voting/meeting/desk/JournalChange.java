package com.rechain.dao.voting.meeting.desk;

import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.meeting.DeskState;
import com.rechain.dao.voting.box.meeting.FloorState;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import com.rechain.dao.voting.meeting.floor.FieldProblems;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides which entries one request adds to a journal. A request that changes nothing adds none,
 * and a refusal is thrown as a problem. Pure.
 */
final class JournalChange {
    /** Keeps one member from filling the journal. The desk can still enter lines about them. */
    static final int MAX_OWN_ENTRIES = 100;

    static final int MAX_ENTRIES = 50_000;

    private final FloorState floor;
    private final DeskState desk;
    private final UUID by;
    private final Instant now;
    private final @Nullable Instant heldAt;
    private final List<JournalEntry> added = new ArrayList<>();

    /**
     * @param heldAt when it happened, if it is entered afterwards
     */
    JournalChange(FloorState floor, UUID by, Instant now, @Nullable Instant heldAt) {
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

    List<JournalEntry> entries() {
        return added;
    }

    void join() {
        if (!floor.canJoin(now)) {
            throw new ProblemException(
                    VotingProblem.JOIN_CLOSED.with(
                            "You can join an online or hybrid meeting from an hour before its start until its end. In a hall, the desk checks you in."));
        }
        checkIn(by);
    }

    void checkIn(UUID member) {
        requireHall();
        JournalEntry waiting = desk.waiting().get(member);
        // A proxy that is entered afterwards still counts until the arrival.
        if (waiting != null
                && waiting.line().heldAt() == null
                && !waiting.line().at().isAfter(when())) {
            withdrawWaiting(member);
        }
        endProxyInForce(member);
        if (!desk.journal().inAt(when()).contains(member)) {
            add(false, line(JournalLine.Kind.IN, member, null));
        }
    }

    void checkOut(UUID member) {
        requireHall();
        if (desk.journal().inAt(when()).contains(member)) {
            add(false, line(JournalLine.Kind.OUT, member, null));
        }
    }

    /** A proxy that its giver enters is in force at once. Any other waits for a second officer. */
    void giveProxy(UUID member, UUID holder) {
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
        ProxyLimit.checkNotHandedOn(floor, proxy);
        ProxyLimit.check(floor, proxy);
        endProxyInForce(member);
        if (waits) {
            add(true, proxy);
        } else {
            putInForce(proxy);
        }
    }

    void endProxy(UUID member) {
        requireOpen();
        if (desk.waiting().containsKey(member)) {
            withdrawWaiting(member);
        }
        endProxyInForce(member);
    }

    /** Confirms the waiting proxy with this number. */
    void confirm(int number) {
        requireNotOver();
        JournalEntry entry = number <= desk.size() ? desk.entries().get(number - 1) : null;
        if (entry != null && wasConfirmed(entry)) {
            return;
        }
        if (entry == null || !entry.equals(desk.waiting().get(entry.line().memberId()))) {
            throw new ProblemException(
                    VotingProblem.PROXY_CHANGED.with(
                            "Proxy %d does not wait for a confirmation. Read the desk again."
                                    .formatted(number)));
        }
        JournalLine entered = entry.line();
        if (entered.by().equals(by)) {
            throw new ProblemException(
                    VotingProblem.SECOND_OFFICER_NEEDED.with(
                            "You have entered proxy %d, so another officer must confirm it."
                                    .formatted(number)));
        }
        JournalLine proxy =
                new JournalLine(
                        JournalLine.Kind.PROXY,
                        entered.memberId(),
                        entered.holderId(),
                        now,
                        entered.heldAt(),
                        entered.by(),
                        by);
        ProxyLimit.check(floor, proxy);
        putInForce(proxy);
    }

    private boolean wasConfirmed(JournalEntry entry) {
        return entry.isProxy()
                && desk.entries().stream()
                        .skip(entry.number())
                        .anyMatch(later ->
                                later.isProxy()
                                        && !later.isPending()
                                        && later.line().memberId().equals(entry.line().memberId())
                                        && later.holderId().equals(entry.holderId()));
    }

    private void putInForce(JournalLine proxy) {
        if (desk.journal().inAt(proxy.effectiveAt()).contains(proxy.memberId())) {
            add(
                    false,
                    new JournalLine(
                            JournalLine.Kind.OUT,
                            proxy.memberId(),
                            null,
                            now,
                            proxy.heldAt(),
                            by,
                            null));
        }
        add(false, proxy);
    }

    private void withdrawWaiting(UUID member) {
        add(true, line(JournalLine.Kind.PROXY_ENDED, member, null));
    }

    private void endProxyInForce(UUID member) {
        if (desk.journal().proxiesAt(when()).containsKey(member)) {
            add(false, line(JournalLine.Kind.PROXY_ENDED, member, null));
        }
    }

    private void requireHall() {
        if (floor.isPostal()) {
            throw floor.refusal("A postal meeting records no attendance.");
        }
        requireOpen();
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

    private void add(boolean isPending, JournalLine line) {
        if (desk.size() >= MAX_ENTRIES
                || (line.memberId().equals(by) && ownEntries() >= MAX_OWN_ENTRIES)) {
            throw new ProblemException(
                    VotingProblem.JOURNAL_FULL.with(
                            "A journal takes %d entries, and %d that members make about themselves. Ask the desk."
                                    .formatted(MAX_ENTRIES, MAX_OWN_ENTRIES)));
        }
        added.add(new JournalEntry(desk.size() + added.size() + 1, isPending, line));
    }

    private long ownEntries() {
        return desk.entries().stream()
                .map(JournalEntry::line)
                .filter(line -> line.by().equals(by) && line.memberId().equals(by))
                .count();
    }
}
