package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.tally.meeting.JournalFile;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.statement.Remark;
import com.rechain.dao.tally.verify.statement.Statements;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a meeting's attendance log ("journal"): who entered its lines, and that each vote's
 * attendance and proxies follow from it.
 */
final class JournalCheck {

    /** Allows for clock skew between instances, and for the delay in storing a line. */
    static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    private final JournalFile file;
    private final List<JsonNode> notices;
    private final Statements statements;
    private final Findings findings;

    /**
     * @param notices the meeting's notice, followed by its corrections
     */
    JournalCheck(
            Archive archive, List<JsonNode> notices, Statements statements, Findings findings) {
        List<JournalFile.Entry> entries = new ArrayList<>();
        archive.eachLine(
                ArchiveFile.JOURNAL, line -> entries.add(entry(archive.json("journal", line))));
        file = new JournalFile(entries);
        this.notices = notices;
        this.statements = statements;
        this.findings = findings;
    }

    static boolean isPostal(JsonNode notice) {
        return Fields.text(notice, "form").equals("POSTAL");
    }

    boolean isPostal() {
        return isPostal(notices.getLast());
    }

    void checkLines(Officers officers) {
        new JournalAuthorCheck(file, notices, officers, findings).check();
        findings.require(
                !isPostal()
                        || file.entries().stream()
                                .noneMatch(entry -> entry.line().kind() == JournalLine.Kind.IN),
                "A member was checked in at a postal vote.");
        long late = file.journal().lines().stream().filter(line -> line.heldAt() != null).count();
        if (late > 0) {
            findings.note("%,d lines of the journal were entered afterwards.", late);
        }
        long undone = file.entries().stream().filter(entry -> entry.undoes() != null).count();
        if (undone > 0) {
            findings.note("%,d lines of the journal were undone.", undone);
        }
        file.entries().stream()
                .flatMap(entry -> Stream.ofNullable(entry.carriedFrom()))
                .distinct()
                .forEach(id -> findings.note("Proxies were carried over from the meeting %s.", id));
    }

    void check(MeetingVote vote) {
        JournalFile atStart = journalUsedBy(vote, Kind.ELECTORATE, vote.start());
        JournalFile atEnd = journalUsedBy(vote, Kind.ATTENDED, vote.end());
        Map<UUID, UUID> proxies = atStart.journal().proxiesAt(vote.start());
        Set<UUID> in = atEnd.journal().inDuring(vote.start(), vote.end());
        checkProxies(vote, proxies);
        Set<UUID> attendees =
                Stream.concat(in.stream(), vote.senders().stream())
                        .filter(vote.own()::containsKey)
                        .collect(Collectors.toSet());
        findings.require(
                attendees.equals(Set.copyOf(vote.ids(Kind.ATTENDED, "inPerson"))),
                "The attendance is not that of the journal.");
        if (!isPostal()) {
            checkVoters(vote, atEnd, in);
        }
        // A postponement after the vote undoes lines, but is no correction of that vote.
        Journal journal =
                file.journal(entry -> !entry.postponed() || !entry.line().at().isAfter(vote.end()));
        if (!in.equals(journal.inDuring(vote.start(), vote.end()))
                || !proxies.equals(journal.proxiesAt(vote.start()))) {
            statements.add(vote.shown().id(), Remark.CORRECTED);
        }
        statements
                .of(vote.shown().id())
                .ifPresent(statement ->
                        new OfficerShares(vote, statement, findings)
                                .add(new CheckInDeskShares(vote, atStart, atEnd)));
    }

    /** Returns the journal prefix that a record used, and checks that it omits no earlier line. */
    private JournalFile journalUsedBy(MeetingVote vote, Kind kind, Instant until) {
        int named = vote.records().field(kind, "journalLines").asInt(-1);
        int size = Math.clamp(named, 0, file.size());
        findings.require(
                size == named
                        && file.entries().stream()
                                .skip(size)
                                .noneMatch(entry ->
                                        entry.line().at().isBefore(until.minus(MAX_CLOCK_SKEW))),
                "The record %s does not use the journal as it was then.",
                kind);
        return file.first(size);
    }

    private void checkProxies(MeetingVote vote, Map<UUID, UUID> proxies) {
        boolean allowsStandingDelegations = isPostal() && vote.shown().rules().mostOwners() == 0;
        Map<UUID, UUID> unused = new HashMap<>(proxies);
        for (Flow flow : vote.flows()) {
            boolean isGiven =
                    unused.remove(flow.ownerId(), flow.targetId())
                            && flow.amount().equals(vote.own().get(flow.ownerId()));
            findings.require(
                    isGiven || (allowsStandingDelegations && !proxies.containsKey(flow.ownerId())),
                    "%s votes for %s without a proxy in the journal.",
                    flow.targetId(),
                    flow.ownerId());
        }
        Map<UUID, BigInteger> frozen = new HashMap<>(vote.own());
        vote.records()
                .all(Kind.INVITEE_ADMITTED)
                .forEach(one -> frozen.remove(Fields.id(one.fields(), "voterId")));
        unused.forEach((giverId, holderId) -> {
            if (vote.shown().rules().delegation().depth() > 0
                    && frozen.getOrDefault(giverId, BigInteger.ZERO).signum() > 0
                    && findings.require(
                            !frozen.containsKey(holderId),
                            "The proxy of %s was dropped.",
                            giverId)) {
                findings.note(
                        "The proxy of %s does not count: its holder is not in the electorate.",
                        giverId);
                statements.add(vote.shown().id(), Remark.LAPSED);
            }
        });
    }

    /**
     * Checks that each ballot was cast by a checked-in person. For online ballots, it ignores
     * undone arrivals and backdated departures, which may have been entered after the ballot.
     */
    private void checkVoters(MeetingVote vote, JournalFile known, Set<UUID> in) {
        Set<UUID> onPaper = Set.copyOf(vote.ids(Kind.PAPER, "voters"));
        Instant from = vote.start().minus(MAX_CLOCK_SKEW);
        Set<UUID> plausible =
                known.journal(
                                entry -> {
                                    JournalLine line = entry.line();
                                    boolean isArrival = line.kind() == JournalLine.Kind.IN;
                                    return entry.undoes() == null
                                            ? isArrival || line.heldAt() == null
                                            : !isArrival || line.at().isBefore(from);
                                })
                        .inDuring(from, vote.end().plus(MAX_CLOCK_SKEW));
        for (UUID voterId : vote.voters()) {
            UUID senderId = vote.records().castBy().getOrDefault(voterId, voterId);
            findings.require(
                    (onPaper.contains(voterId) ? in : plausible).contains(senderId),
                    "%s has a ballot, and was not in by the journal.",
                    senderId);
        }
    }

    private static JournalFile.Entry entry(JsonNode line) {
        return new JournalFile.Entry(
                line(line),
                line.has("undoes") ? line.path("undoes").asInt() : null,
                line.has("postponed"),
                line.has("carriedFrom") ? Fields.id(line, "carriedFrom") : null);
    }

    private static JournalLine line(JsonNode line) {
        return new JournalLine(
                JournalLine.Kind.valueOf(Fields.text(line, "kind")),
                Fields.id(line, "memberId"),
                line.hasNonNull("holderId") ? Fields.id(line, "holderId") : null,
                Fields.instant(line, "at"),
                line.hasNonNull("heldAt") ? Fields.instant(line, "heldAt") : null,
                Fields.id(line, "by"),
                line.hasNonNull("confirmedBy") ? Fields.id(line, "confirmedBy") : null);
    }
}
