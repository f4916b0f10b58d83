package com.rechain.dao.perf.check.reconcile;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Compares the ballots that voters sent, including changed votes, with the revisions, ballots,
 * counters, events and log of a closed vote.
 */
public final class BallotAttemptComparison {
    private static final List<String> STEPS =
            List.of(
                    "proposal.published.v1",
                    "electorate.ready.v1",
                    "proposal.started.v1",
                    "result.certified.v1",
                    "proposal.concluded.v1");

    private final Mismatches mismatches = new Mismatches();
    private int lost;
    private int doubled;

    private BallotAttemptComparison() {}

    /**
     * The result of the comparison.
     *
     * @param lost acknowledged ballots that are not stored as their receipts say
     * @param doubled ballots that are stored more than once
     */
    public record Findings(int lost, int doubled, Reconciliation all) {}

    public static Findings of(
            String proposal, List<BallotAttempt> intents, StoredWrites ledger, List<Event> events) {
        BallotAttemptComparison comparison = new BallotAttemptComparison();
        Mismatches mismatches = comparison.mismatches;
        List<StoredWrites.Revision> revisions = ledger.revisions(proposal);
        List<StoredWrites.Ballot> ballots = ledger.ballots(List.of(proposal));
        comparison.compare(intents, revisions);
        comparison.requireLatest(ballots, revisions);
        new BallotComparison(ledger, mismatches, List.of())
                .compareDerived(List.of(proposal), ballots, events);
        STEPS.forEach(
                step -> EventCount.of(events, step).requireOnceEach(List.of(proposal), mismatches));
        return new Findings(comparison.lost, comparison.doubled, mismatches.reconciliation());
    }

    private void compare(List<BallotAttempt> intents, List<StoredWrites.Revision> revisions) {
        Map<String, List<StoredWrites.Revision>> byKey =
                revisions.stream()
                        .collect(
                                Collectors.groupingBy(
                                        StoredWrites.Revision::reason,
                                        HashMap::new,
                                        Collectors.toList()));
        for (BallotAttempt intent : intents) {
            compare(intent, byKey.getOrDefault(intent.key(), List.of()));
            byKey.remove(intent.key());
        }
        byKey.keySet()
                .forEach(key ->
                        mismatches.require(false, "ballot %s is stored but was never cast", key));
        for (StoredWrites.Revision stored : revisions) {
            mismatches.require(
                    stored.logged() == 1,
                    "ballot %s is in the log %d times",
                    stored.reason(),
                    stored.logged());
        }
    }

    private void compare(BallotAttempt intent, List<StoredWrites.Revision> stored) {
        String key = intent.key();
        boolean isLost =
                intent.acknowledged() && stored.stream().noneMatch(one -> matches(intent, one));
        lost += isLost ? 1 : 0;
        doubled += stored.size() > 1 ? 1 : 0;
        mismatches.require(
                !isLost, "ballot %s was acknowledged but is not stored as its receipt says", key);
        mismatches.require(stored.size() <= 1, "ballot %s is stored %d times", key, stored.size());
        mismatches.require(
                !intent.refused() || stored.isEmpty(),
                "ballot %s is stored although it was refused with %d",
                key,
                intent.status());
        mismatches.require(
                !intent.unknown(),
                "ballot %s still gets %d when it is sent again",
                key,
                intent.status());
    }

    private static boolean matches(BallotAttempt intent, StoredWrites.Revision stored) {
        return stored.voter().equals(intent.voter())
                && stored.choice().equals(Integer.toString(intent.choice()))
                && stored.receipt().equals(intent.receipt());
    }

    private void requireLatest(
            List<StoredWrites.Ballot> ballots, List<StoredWrites.Revision> revisions) {
        Map<String, String> counting = new HashMap<>();
        ballots.forEach(
                ballot -> counting.put(ballot.voter(), ballot.revision() + ":" + ballot.choice()));
        Map<String, String> latest = new HashMap<>();
        revisions.stream()
                .sorted(Comparator.comparingInt(StoredWrites.Revision::revision))
                .forEach(one -> latest.put(one.voter(), one.revision() + ":" + one.choice()));
        mismatches.require(
                counting.equals(latest), "the ballots that count are not the latest revisions");
    }
}
