package com.rechain.dao.perf.check.reconcile;

import com.rechain.dao.perf.request.RequestLine;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks ballots: every acknowledged one is stored once, no refused one is stored, and the counters
 * match a recount.
 */
record BallotComparison(Ledger ledger, Mismatches mismatches, List<RequestLine> writes) {

    void compare(Collection<String> proposals, List<Event> events) {
        List<Ledger.Ballot> ballots = ledger.ballots(proposals);
        requireAcknowledged(ballots);
        new WriteAudit("ballot", writes, mismatches)
                .requireNoOthers(
                        ballots.stream().map(Ledger.Ballot::pair).toList(), RequestLine::id);
        compareDerived(proposals, ballots, events);
    }

    /** Checks that counters and events follow from the stored ballots. */
    void compareDerived(
            Collection<String> proposals, List<Ledger.Ballot> ballots, List<Event> events) {
        compareCounters(proposals, ballots);
        mismatches.countChecked("ballots", ballots.size());
        List<String> effects = ballots.stream().flatMap(BallotComparison::effects).toList();
        EventCount recorded = EventCount.of(eventsOf(events, proposals), "ballot.recorded.v1");
        recorded.requireOnceEach(effects, mismatches);
        recorded.requireNoOthers(effects, mismatches);
    }

    private void requireAcknowledged(List<Ledger.Ballot> ballots) {
        Map<String, Ledger.Ballot> byPair =
                ballots.stream()
                        .collect(Collectors.toMap(Ledger.Ballot::pair, Function.identity()));
        for (RequestLine write : writes) {
            Ledger.Ballot ballot = byPair.get(write.id());
            if (write.acknowledged()) {
                mismatches.require(
                        ballot != null
                                && ballot.choice().equals(write.content())
                                && ballot.revision() == 1
                                && ballot.revisions() == 1,
                        "ballot %s for %s was acknowledged but is stored as %s",
                        write.id(),
                        write.content(),
                        ballot);
            }
        }
    }

    private void compareCounters(Collection<String> proposals, List<Ledger.Ballot> ballots) {
        Map<String, List<Ledger.Ballot>> byProposal =
                ballots.stream().collect(Collectors.groupingBy(Ledger.Ballot::proposal));
        for (String proposal : proposals) {
            Map<String, Ledger.Counter> recount = new TreeMap<>();
            for (Ledger.Ballot ballot : byProposal.getOrDefault(proposal, List.of())) {
                recount.merge(
                        ballot.choice(),
                        new Ledger.Counter(ballot.choice(), 1, ballot.weight()),
                        BallotComparison::sum);
            }
            Map<String, Ledger.Counter> counted = new TreeMap<>(ledger.counters(proposal));
            counted.values().removeIf(counter -> counter.ballots() == 0);
            mismatches.require(
                    counted.equals(recount),
                    "the counters of %s say %s and a recount says %s",
                    proposal,
                    counted.values(),
                    recount.values());
        }
        mismatches.countChecked("tallies", proposals.size());
    }

    private static Ledger.Counter sum(Ledger.Counter one, Ledger.Counter other) {
        BigInteger weight = new BigInteger(one.weight()).add(new BigInteger(other.weight()));
        return new Ledger.Counter(one.choice(), one.ballots() + other.ballots(), weight.toString());
    }

    private static Stream<String> effects(Ledger.Ballot ballot) {
        return IntStream.rangeClosed(1, ballot.revision())
                .mapToObj(revision -> ballot.pair() + "/" + revision);
    }

    /** Keeps the events of these proposals; the log may also contain events of other runs. */
    private static List<Event> eventsOf(List<Event> events, Collection<String> proposals) {
        Set<String> these = Set.copyOf(proposals);
        return events.stream()
                .filter(event -> these.contains(event.effect().split("/", 2)[0]))
                .toList();
    }
}
