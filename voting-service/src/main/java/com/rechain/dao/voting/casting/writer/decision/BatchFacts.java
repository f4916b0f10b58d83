package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.BallotKey;
import com.rechain.dao.voting.box.ballot.CurrentBallot;
import com.rechain.dao.voting.box.ballot.KeyedRequest;
import java.math.BigInteger;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The data that a transaction has read and locked before it decides a batch of ballots.
 *
 * @param weights the current weight of each locked electorate entry: the voters, and the delegates
 *     who may lose weight to them
 * @param current the current ballots of these voters and delegates
 * @param keys the idempotency keys that were used before
 * @param liveFlows by voter, the delegated weight that this voter's first ballot takes back
 */
public record BatchFacts(
        Map<UUID, BoxStatus> boxes,
        Map<BallotKey, BigInteger> weights,
        Map<BallotKey, CurrentBallot> current,
        Map<KeyedRequest.ScopedKey, UsedKey> keys,
        Map<BallotKey, List<FlowKey.LiveFlow>> liveFlows) {

    /** The same facts with new ends for the given boxes. */
    public BatchFacts withEnds(Map<UUID, Instant> ends) {
        Map<UUID, BoxStatus> moved = new HashMap<>(boxes);
        ends.forEach((id, end) -> moved.computeIfPresent(id, (_, row) -> row.withEnd(end)));
        return new BatchFacts(moved, weights, current, keys, liveFlows);
    }

    /** The request that a key was used for, and the receipt that was sent. */
    public record UsedKey(String requestHash, String receipt) {}
}
