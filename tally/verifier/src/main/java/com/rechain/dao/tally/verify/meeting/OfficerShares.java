package com.rechain.dao.tally.verify.meeting;

import com.rechain.dao.tally.power.Carried;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.statement.Remark;
import com.rechain.dao.tally.verify.statement.Share;
import com.rechain.dao.tally.verify.statement.Statement;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Reports how much of a meeting vote's weight cannot be proved, and so depends on trusting the
 * platform, the tellers (paper ballots) or the check-in desk (attendance and proxies).
 */
public final class OfficerShares {

    private final MeetingVote vote;
    private final Statement statement;
    private final Findings findings;
    private final VoteMemberGroups members;
    private final Set<UUID> onPaper;
    private final Set<UUID> online;
    private final Set<UUID> removedFromSheet;
    private Share paper = Share.NONE;

    public OfficerShares(MeetingVote vote, Statement statement, Findings findings) {
        this.vote = vote;
        this.statement = statement;
        this.findings = findings;
        members = new VoteMemberGroups(vote);
        onPaper = members.withGivers(vote.ids(Kind.PAPER, "voters"));
        online = new HashSet<>(vote.voters());
        vote.ids(Kind.PAPER, "voters").forEach(online::remove);
        Set<UUID> rows = new HashSet<>(vote.ids(Kind.ATTENDED, "removedRows"));
        rows.removeAll(vote.voters());
        removedFromSheet = members.withGivers(rows);
    }

    /** Adds the statement's rows for a vote that is checked without its meeting's archive. */
    public void addWithoutJournal() {
        addBallots(Set.of());
        statement.add("On the desk's word", "Only the archive of the whole meeting shows this.");
        finish(Set.of(), Set.of());
    }

    void add(CheckInDeskShares desk) {
        addBallots(desk.membersWithOwnEntries(online));
        finish(desk.addTo(statement, findings), desk.giversOfExcludedHolders());
    }

    private void addBallots(Set<UUID> ownEntries) {
        Map<UUID, BigInteger> carried = Carried.by(vote.own(), vote.flows(), vote.voters());
        List<BigInteger> weights =
                vote.ids(Kind.PAPER, "voters").stream()
                        .map(id -> carried.getOrDefault(id, BigInteger.ZERO))
                        .filter(weight -> weight.signum() > 0)
                        .toList();
        paper =
                new Share(
                        weights.stream().reduce(BigInteger.ZERO, BigInteger::add),
                        members.weigh(onPaper).members());
        Share entries = members.weigh(ownEntries);
        statement.addPlatform(
                new Share(
                                statement.cast().weight().subtract(paper.weight()),
                                members.weigh(members.withGivers(online)).members())
                        .plus(entries),
                statement.ballots() - weights.size());
        if (!entries.isNone()) {
            statement.addPart("Members' own entries, without an online ballot", entries);
        }
        statement.addTellers(paper, weights.size());
        if (!paper.isNone()) {
            findings.caveat("Part of the count rests on the tellers' word.");
        }
        if (!members.weigh(removedFromSheet).isNone()) {
            statement.addMembers(
                    "Removed from the tellers' sheet", members.weigh(removedFromSheet));
            findings.caveat("Rows were removed from a sheet, so paper ballots were not counted.");
        }
    }

    private void finish(Set<UUID> ofDesk, Set<UUID> ofExcludedHolders) {
        Share excluded = addExcluded(members.weigh(ofExcludedHolders));
        Set<UUID> others = new HashSet<>(ofDesk);
        others.addAll(removedFromSheet);
        others.addAll(ofExcludedHolders);
        others.removeAll(onPaper);
        Share together = paper.plus(members.weigh(others)).plus(excluded);
        statement.setOfficers(together);
        Share largest =
                Stream.of(
                                paper,
                                members.weigh(removedFromSheet),
                                members.weigh(ofDesk),
                                excluded.plus(members.weigh(ofExcludedHolders)))
                        .max(Comparator.comparing(Share::weight))
                        .orElseThrow();
        if (together.weight().compareTo(largest.weight()) > 0) {
            statement.addMembers("On the officers' word together", together);
        }
        if (vote.heldAt().isPresent()) {
            statement.add(Remark.AFTERWARDS);
        }
        if (vote.shown().rules().allowsPaper()
                && vote.ids(Kind.PAPER, "voters").isEmpty()
                && vote.ids(Kind.PAPER, "setAside").isEmpty()
                && (!removedFromSheet.isEmpty()
                        || !statement.haveAllVoted()
                        || ranToScheduledEnd())) {
            statement.add(Remark.WAIVED);
        }
        if (vote.shown().rules().allowsPaper()
                && vote.records().field(Kind.ATTENDED, "removedRows").isMissingNode()) {
            statement.add(Remark.UNLOGGED_SHEET);
        }
    }

    /** Whether the vote ran to its scheduled end, as a postal vote does. */
    private boolean ranToScheduledEnd() {
        return !vote.shown().frame().endsAt().isBefore(vote.shown().frame().scheduledEndsAt());
    }

    /** Adds the row of excluded members, and returns their own share as far as it is logged. */
    private Share addExcluded(Share givers) {
        int count = vote.ids(Kind.ELECTORATE, "excluded").size();
        if (count == 0) {
            return Share.NONE;
        }
        findings.caveat("A member was excluded from a vote.");
        String label = "Excluded, with the proxies that they held";
        BigInteger logged =
                new BigInteger(vote.records().field(Kind.ELECTORATE, "excludedWeight").asText("0"));
        BigInteger weightAtOneVoteEach =
                BigInteger.TEN
                        .pow(vote.records().weightDecimals())
                        .multiply(BigInteger.valueOf(count));
        Share excluded =
                new Share(
                        vote.shown().rules().oneMemberOneVote() ? weightAtOneVoteEach : logged,
                        count);
        if (excluded.isNone()
                && vote.records().field(Kind.ELECTORATE, "excludedWeight").isMissingNode()) {
            statement.add(
                    label,
                    "Members: " + (count + givers.members()) + ". The log lacks their weight.");
        } else {
            statement.addMembers(label, excluded.plus(givers));
        }
        return excluded;
    }
}
