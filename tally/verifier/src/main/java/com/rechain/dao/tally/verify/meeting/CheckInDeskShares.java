package com.rechain.dao.tally.verify.meeting;

import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.tally.meeting.JournalFile;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.statement.Share;
import com.rechain.dao.tally.verify.statement.Statement;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Calculates how much of a vote's weight depends on the check-in desk, that is, on lines that
 * officers entered in the attendance log ("journal") for other members. A "giver" is a member who
 * is represented by a proxy holder.
 */
final class CheckInDeskShares {

    private record Part(String label, Set<UUID> members, String caveat) {}

    private final MeetingVote vote;
    private final VoteMemberGroups members;
    private final JournalFile atStart;
    private final JournalFile journalAtCount;
    private final Map<UUID, JournalLine> lastProxyLine;
    private final Map<UUID, JournalLine> lastCheckInOrOut;
    private final Map<UUID, UUID> holderByGiver;
    private final Set<UUID> givers;

    /**
     * @param atStart the journal when the vote began, which determines the proxies
     * @param journalAtCount the journal when the vote was counted, which determines the attendance
     */
    CheckInDeskShares(MeetingVote vote, JournalFile atStart, JournalFile journalAtCount) {
        this.vote = vote;
        this.atStart = atStart;
        this.journalAtCount = journalAtCount;
        members = new VoteMemberGroups(vote);
        holderByGiver = atStart.journal().proxiesAt(vote.start());
        givers = vote.flows().stream().map(Flow::ownerId).collect(Collectors.toSet());
        lastProxyLine =
                last(
                        atStart.journal(entry -> entry.carriedFrom() == null),
                        vote.start(),
                        JournalLine.Kind.PROXY,
                        JournalLine.Kind.PROXY_ENDED);
        lastCheckInOrOut =
                last(
                        journalAtCount.journal(),
                        vote.end(),
                        JournalLine.Kind.IN,
                        JournalLine.Kind.OUT);
    }

    /** Adds the desk's rows to the statement, and returns all members that they cover. */
    Set<UUID> addTo(Statement statement, Findings findings) {
        Set<UUID> late = changedAfterTheEnd();
        List<Part> parts =
                List.of(
                        new Part(
                                "Proxies that officers entered",
                                withProxyEnteredByOfficer(),
                                "Officers have entered proxies."),
                        new Part(
                                "Proxies carried over from an earlier meeting",
                                carriedOver(),
                                "Proxies were carried over from an earlier meeting."),
                        new Part(
                                "Proxies that an officer ended",
                                withProxyEndedByOfficer(),
                                "An officer has ended a proxy."),
                        new Part("Proxies that did not count", lapsed(), "A proxy did not count."),
                        new Part(
                                "Checked in, and cast nothing",
                                checkedButNotCast(JournalLine.Kind.IN),
                                "Members were checked in and cast nothing."),
                        new Part(
                                "Checked out by an officer",
                                checkedButNotCast(JournalLine.Kind.OUT),
                                "An officer has checked a member out."),
                        new Part(
                                "Entries that an officer undid",
                                undone(),
                                "An officer has undone an entry."));
        Set<UUID> all = members.withGivers(late);
        parts.forEach(part -> all.addAll(part.members()));
        statement.addMembers("On the desk's word", members.weigh(all));
        for (Part part : parts) {
            if (!members.weigh(part.members()).isNone()) {
                statement.addPart(part.label(), members.weigh(part.members()));
                findings.caveat(part.caveat());
            }
        }
        if (!late.isEmpty()) {
            addLateChange(statement, findings);
        }
        return all;
    }

    /** The givers without a ballot whose proxy lapsed because its holder was excluded. */
    Set<UUID> giversOfExcludedHolders() {
        Set<UUID> excluded = Set.copyOf(vote.ids(Kind.ELECTORATE, "excluded"));
        return members.where(id -> hasLapsed(id) && excluded.contains(holderByGiver.get(id)));
    }

    /**
     * The members who count only through a journal line that they or their proxy holder entered,
     * without an online ballot. Only the platform vouches for such lines.
     */
    Set<UUID> membersWithOwnEntries(Set<UUID> online) {
        Set<UUID> found =
                members.withGivers(
                        members.where(id ->
                                Stream.of(lastCheckInOrOut.get(id), lastProxyLine.get(id))
                                        .anyMatch(line -> line != null && line.by().equals(id))));
        // A standing delegation, made outside the meeting, has no line in the journal.
        givers.stream().filter(id -> !holderByGiver.containsKey(id)).forEach(found::add);
        found.removeAll(members.withGivers(online));
        found.removeAll(vote.voters());
        return found;
    }

    private boolean hasLapsed(UUID id) {
        return holderByGiver.containsKey(id) && !givers.contains(id) && !vote.voters().contains(id);
    }

    private Set<UUID> withProxyEnteredByOfficer() {
        return members.where(id ->
                !vote.hasOwnBallot(id)
                        && holderByGiver.containsKey(id)
                        && isByOfficer(lastProxyLine, id, JournalLine.Kind.PROXY));
    }

    private Set<UUID> carriedOver() {
        return members.where(id ->
                !vote.hasOwnBallot(id)
                        && holderByGiver.containsKey(id)
                        && !lastProxyLine.containsKey(id));
    }

    /**
     * The members without a ballot of their own whose attendance or proxy was changed by an undo,
     * and the members whom they represent.
     */
    private Set<UUID> undone() {
        Predicate<JournalFile.Entry> isNoUndo =
                entry -> entry.undoes() == null || entry.postponed();
        Map<UUID, UUID> otherHolders = atStart.journal(isNoUndo).proxiesAt(vote.start());
        Set<UUID> otherIn = journalAtCount.journal(isNoUndo).inDuring(vote.start(), vote.end());
        Set<UUID> in = journalAtCount.journal().inDuring(vote.start(), vote.end());
        return members.withGivers(
                members.where(id ->
                        !vote.hasOwnBallot(id)
                                && (in.contains(id) != otherIn.contains(id)
                                        || !Objects.equals(
                                                holderByGiver.get(id), otherHolders.get(id)))));
    }

    private Set<UUID> lapsed() {
        Set<UUID> lapsed = members.where(this::hasLapsed);
        lapsed.removeAll(giversOfExcludedHolders());
        return lapsed;
    }

    private Set<UUID> withProxyEndedByOfficer() {
        return members.where(id ->
                !vote.voters().contains(id)
                        && isByOfficer(lastProxyLine, id, JournalLine.Kind.PROXY_ENDED));
    }

    /**
     * The members whose weight was not cast, and whom (or whose proxy holder) an officer checked in
     * or out.
     */
    private Set<UUID> checkedButNotCast(JournalLine.Kind kind) {
        return members.uncounted(
                members.withGivers(members.where(id -> isByOfficer(lastCheckInOrOut, id, kind))));
    }

    private Set<UUID> changedAfterTheEnd() {
        Set<UUID> atVoteEnd = attendees(enteredInTime());
        Set<UUID> atCount = attendees(journalAtCount.journal());
        return members.where(id -> atVoteEnd.contains(id) != atCount.contains(id));
    }

    private void addLateChange(Statement statement, Findings findings) {
        Set<UUID> atEnd = members.where(attendees(enteredInTime())::contains);
        Share atVoteEnd = members.weigh(members.withGivers(atEnd));
        Share atCount = members.weigh(members.withGivers(vote.ids(Kind.ATTENDED, "inPerson")));
        String text =
                "At the end: weight %s, members: %d. Counted afterwards: weight %s, members: %d."
                        .formatted(
                                statement.amount(atVoteEnd.weight()),
                                atVoteEnd.members(),
                                statement.amount(atCount.weight()),
                                atCount.members());
        statement.add("  Attendance changed after the end", text);
        findings.caveat(
                "The attendance of a vote was changed after its end (vote %d). %s"
                        .formatted(statement.number(), text));
    }

    private Journal enteredInTime() {
        return journalAtCount.journal(entry -> !entry.line().at().isAfter(vote.end()));
    }

    /** The members who were checked in according to the journal, or voted themselves. */
    private Set<UUID> attendees(Journal journal) {
        Set<UUID> there = new HashSet<>(vote.senders());
        vote.ids(Kind.PAPER, "voters").forEach(there::remove);
        there.addAll(journal.inDuring(vote.start(), vote.end()));
        return there;
    }

    private static boolean isByOfficer(
            Map<UUID, JournalLine> last, UUID memberId, JournalLine.Kind kind) {
        JournalLine line = last.get(memberId);
        return line != null && line.kind() == kind && !line.by().equals(memberId);
    }

    /** Each member's last line of either kind, up to the time {@code until}. */
    private static Map<UUID, JournalLine> last(
            Journal journal, Instant until, JournalLine.Kind one, JournalLine.Kind other) {
        Map<UUID, JournalLine> last = new HashMap<>();
        journal.lines().stream()
                .filter(line -> line.kind() == one || line.kind() == other)
                .filter(line -> !line.effectiveAt().isAfter(until))
                .sorted(Comparator.comparing(JournalLine::effectiveAt))
                .forEach(line -> last.put(line.memberId(), line));
        return last;
    }
}
