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
record BallotComparison(StoredWrites ledger, Mismatches mismatches, List<RequestLine> writes) {

    void compare(Collection<String> proposals, List<Event> events) {
        List<StoredWrites.Ballot> ballots = ledger.ballots(proposals);
        requireAcknowledged(ballots);
        new WriteAudit("ballot", writes, mismatches)
                .requireNoOthers(
                        ballots.stream().map(StoredWrites.Ballot::pair).toList(), RequestLine::id);
        compareDerived(proposals, ballots, events);
    }

    /** Checks that counters and events follow from the stored ballots. */
    void compareDerived(
            Collection<String> proposals, List<StoredWrites.Ballot> ballots, List<Event> events) {
        compareCounters(proposals, ballots);
        mismatches.countChecked("ballots", ballots.size());
        List<String> effects = ballots.stream().flatMap(BallotComparison::effects).toList();
        EventCount recorded = EventCount.of(eventsOf(events, proposals), "ballot.recorded.v1");
        recorded.requireOnceEach(effects, mismatches);
        recorded.requireNoOthers(effects, mismatches);
    }

    private void requireAcknowledged(List<StoredWrites.Ballot> ballots) {
        Map<String, StoredWrites.Ballot> byPair =
                ballots.stream()
                        .collect(Collectors.toMap(StoredWrites.Ballot::pair, Function.identity()));
        for (RequestLine write : writes) {
            StoredWrites.Ballot ballot = byPair.get(write.id());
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

    private void compareCounters(Collection<String> proposals, List<StoredWrites.Ballot> ballots) {
        Map<String, List<StoredWrites.Ballot>> byProposal =
                ballots.stream().collect(Collectors.groupingBy(StoredWrites.Ballot::proposal));
        for (String proposal : proposals) {
            Map<String, StoredWrites.Counter> recount = new TreeMap<>();
            for (StoredWrites.Ballot ballot : byProposal.getOrDefault(proposal, List.of())) {
                recount.merge(
                        ballot.choice(),
                        new StoredWrites.Counter(ballot.choice(), 1, ballot.weight()),
                        BallotComparison::sum);
            }
            Map<String, StoredWrites.Counter> counted = new TreeMap<>(ledger.counters(proposal));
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

    private static StoredWrites.Counter sum(StoredWrites.Counter one, StoredWrites.Counter other) {
        BigInteger weight = new BigInteger(one.weight()).add(new BigInteger(other.weight()));
        return new StoredWrites.Counter(
                one.choice(), one.ballots() + other.ballots(), weight.toString());
    }

    private static Stream<String> effects(StoredWrites.Ballot ballot) {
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
