package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.tally.ballot.Weights;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.voting.box.electorate.freeze.source.FrozenInvitee;
import com.rechain.dao.voting.box.electorate.store.Voter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the entries of an electorate: number of voters, total weight, Merkle root. Refuses
 * entries that are not sorted by id.
 */
final class ElectorateTotals {
    private final MerkleTree tree = new MerkleTree();
    private BigInteger totalWeight = BigInteger.ZERO;
    private long votersWithoutOwnWeight;
    private @Nullable UUID last;

    /** The ids of the voters, up to the maximum size of a secret vote. */
    private final List<UUID> ids = new ArrayList<>();

    void add(Voter voter) {
        UUID previous = last;
        // The text of ids sorts like their bytes, and user-service promises that order.
        if (previous != null && previous.toString().compareTo(voter.voterId().toString()) >= 0) {
            throw new IllegalStateException(
                    "user-service sent an electorate that is not sorted by id");
        }
        last = voter.voterId();
        append(voter);
    }

    /** Adds an invitee. The leaves of invitees follow those of all members. */
    void add(FrozenInvitee invitee) {
        append(Voter.invitee(invitee.id(), invitee.weight()));
    }

    private void append(Voter voter) {
        // The total sums only own weights: received weight is another voter's own weight.
        Weights.requireValid(voter.weight());
        tree.append(voter.leafHash());
        if (ids.size() < SecretLimits.VOTERS) {
            ids.add(voter.voterId());
        }
        totalWeight = totalWeight.add(voter.ownWeight());
        if (voter.ownWeight().signum() == 0) {
            votersWithoutOwnWeight++;
        }
    }

    List<UUID> sortedIds() {
        return ids.stream().sorted(Comparator.comparing(UUID::toString)).toList();
    }

    long voters() {
        return tree.size();
    }

    long votersWithoutOwnWeight() {
        return votersWithoutOwnWeight;
    }

    BigInteger totalWeight() {
        return totalWeight;
    }

    byte[] merkleRoot() {
        return tree.root();
    }
}
