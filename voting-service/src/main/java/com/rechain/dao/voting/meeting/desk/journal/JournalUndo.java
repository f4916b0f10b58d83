package com.rechain.dao.voting.meeting.desk.journal;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.tally.meeting.JournalLine.Kind;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import com.rechain.dao.voting.meeting.request.FieldProblems;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Computes the entries that undo one act (a request's entries about one member) in a meeting's
 * attendance log, and restore the member's earlier state. A refusal is thrown as a problem. Pure.
 */
final class JournalUndo {
    private final CheckInDeskState desk;
    private final JournalAction act;
    private final List<JournalAction> laterActs;

    /**
     * Prepares to undo the act that contains entry {@code number}, which must not be undone yet.
     */
    JournalUndo(CheckInDeskState desk, int number) {
        this.desk = desk;
        List<JournalAction> acts = JournalAction.allOf(desk);
        act =
                acts.stream()
                        .filter(one -> one.has(number))
                        .findFirst()
                        .orElseThrow(() ->
                                FieldProblems.of(
                                        "undoes",
                                        "entry",
                                        number > desk.size()
                                                ? "The journal has no entry %d.".formatted(number)
                                                : "Entry %d is itself an undo. Discard it if it waits, or else make the entry anew."
                                                        .formatted(number)));
        laterActs =
                acts.subList(acts.indexOf(act) + 1, acts.size()).stream()
                        .filter(one -> one.memberId().equals(act.memberId()))
                        .toList();
    }

    JournalAction act() {
        return act;
    }

    void requireAllowed(UUID officer) {
        UUID onlyBy = act.onlyBy();
        if (onlyBy != null && !onlyBy.equals(officer)) {
            throw PlatformProblem.FORBIDDEN.exception(
                    "Only the person who has made this entry can undo it. Discard it if it waits, or else make a new entry.");
        }
        if (act.isPending() && !laterActs.isEmpty()) {
            throw VotingProblem.PROXY_CHANGED.exception(
                    "The member has later entries. Undo those first, or discard this one if it waits.");
        }
    }

    /**
     * The entries to append.
     *
     * @param correction the number of the request that {@code confirmedBy} confirms
     */
    List<JournalEntry> entries(
            ProxyRules rules,
            Instant now,
            UUID by,
            @Nullable UUID confirmedBy,
            @Nullable Integer correction) {
        List<JournalEntry> undone = new ArrayList<>(act.entries());
        for (JournalAction next : laterActs) {
            UUID onlyBy = next.onlyBy();
            if ((onlyBy == null || onlyBy.equals(by)) && endsNothing(next, undone)) {
                undone.addAll(next.entries());
            }
        }
        JournalLine cause =
                new JournalLine(Kind.PROXY_ENDED, act.memberId(), null, now, null, by, confirmedBy);
        List<JournalEntry> added = new ArrayList<>();
        undone.forEach(entry -> added.add(undoOf(entry, added, cause, correction)));
        for (JournalLine line : repairs(rules, without(undone), cause)) {
            added.add(new JournalEntry(desk.size() + added.size() + 1, false, line, null));
        }
        // Revive a pending proxy only if no later act supersedes it. Otherwise undo it too, rather
        // than withdraw it: a withdrawal could itself be undone.
        if (laterActs.stream()
                .anyMatch(next -> !undone.contains(next.main()) || !next.main().isAttendance())) {
            for (JournalEntry proxy = revived(added); proxy != null; proxy = revived(added)) {
                added.add(undoOf(proxy, added, cause, correction));
            }
        }
        return added;
    }

    private JournalEntry undoOf(
            JournalEntry entry,
            List<JournalEntry> added,
            JournalLine cause,
            @Nullable Integer correction) {
        return new JournalEntry(
                desk.size() + added.size() + 1,
                entry.isPending(),
                entry.undoLine(cause.at(), cause.by(), cause.confirmedBy()),
                correction,
                entry.number(),
                false,
                null);
    }

    /** Whether an act only ends a check-in or proxy that the undo removes anyway. */
    private boolean endsNothing(JournalAction next, List<JournalEntry> undone) {
        JournalLine line = next.main().line();
        if (next.entries().size() > 1
                || next.isPending()
                || line.kind() == Kind.IN
                || line.kind() == Kind.PROXY) {
            return false;
        }
        List<JournalEntry> both = new ArrayList<>(undone);
        both.addAll(next.entries());
        return without(both).effectOf(line).isEmpty();
    }

    /**
     * The extra lines that keep the journal valid after the undo. A proxy that the act had ended
     * stays ended if its holder has since taken or given another, so that a wrong arrival can
     * always be undone.
     */
    private List<JournalLine> repairs(ProxyRules rules, MemberJournal after, JournalLine cause) {
        MemberJournal before = without(List.of());
        JournalLine main = act.main().line();
        List<JournalLine> lines = new ArrayList<>();
        if (main.kind() != Kind.PROXY_ENDED && rules.refusal(before, after).isPresent()) {
            lines.add(after.backdatedLine(cause, Kind.PROXY_ENDED, main.effectiveAt()));
        }
        rules.check(before, after.with(lines));
        lines.addAll(after.with(lines).missingDepartures(cause));
        return lines;
    }

    /** The member's proxy that these entries make pending again; null if there is none. */
    private @Nullable JournalEntry revived(List<JournalEntry> added) {
        JournalEntry waiting = desk.with(added).pendingProxies().get(act.memberId());
        return Objects.equals(waiting, desk.pendingProxies().get(act.memberId())) ? null : waiting;
    }

    private MemberJournal without(List<JournalEntry> undone) {
        return MemberJournal.of(
                act.memberId(),
                desk.entries().stream()
                        .filter(entry -> entry.memberId().equals(act.memberId()))
                        .filter(entry ->
                                !entry.isPending()
                                        && desk.isStanding(entry)
                                        && !undone.contains(entry))
                        .map(JournalEntry::line));
    }
}
