package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.voting.box.ballot.BallotKey;
import com.rechain.dao.voting.casting.writer.decision.FlowKey.LiveFlow;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Collects the delegated weight that the voters of a batch take back by voting in person. A flow
 * (weight on its way along a chain of delegates) ends once, with the first ballot of a voter on its
 * path. The losses of each delegate are added up.
 */
public final class DelegationOverrides {
    private final Map<BallotKey, List<LiveFlow>> liveFlows;
    private final Map<FlowKey, UUID> flows = new LinkedHashMap<>();
    private final SortedMap<BallotKey, BigInteger> entries = new TreeMap<>();
    private final List<BallotReweighted> ballots = new ArrayList<>();

    /** Takes the flows that have not ended yet, keyed by each voter on their paths. */
    DelegationOverrides(Map<BallotKey, List<LiveFlow>> liveFlows) {
        this.liveFlows = liveFlows;
    }

    /** Ends the live flows of a voter; returns how much weight each delegate loses. */
    Map<BallotKey, BigInteger> takeBack(BallotKey voter) {
        Map<BallotKey, BigInteger> taken = new TreeMap<>();
        for (LiveFlow flow : liveFlows.getOrDefault(voter, List.of())) {
            if (flows.putIfAbsent(flow.key(), voter.voterId()) == null) {
                taken.merge(flow.target(), flow.amount(), BigInteger::add);
            }
        }
        taken.forEach((target, amount) -> entries.merge(target, amount, BigInteger::add));
        return taken;
    }

    void addReweighted(BallotReweighted ballot) {
        ballots.add(ballot);
    }

    /** The flows that end, with the voter who ended each. */
    public Map<FlowKey, UUID> endedFlows() {
        return flows;
    }

    public SortedMap<BallotKey, BigInteger> weightLosses() {
        return entries;
    }

    /** The ballots that lose weight, once for each loss. */
    public List<BallotReweighted> reweightedBallots() {
        return ballots;
    }
}
