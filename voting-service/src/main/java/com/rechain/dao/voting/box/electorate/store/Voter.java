package com.rechain.dao.voting.box.electorate.store;

import com.rechain.dao.tally.record.EligibleVoter;
import java.math.BigInteger;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An entry of an electorate: a voter and the weight of the voter's ballot.
 *
 * @param receivedWeight the weight that others delegated, as it was frozen
 * @param sourcesRoot RFC 6962 root over the received flows, in hexadecimal; null if there are none
 * @param overriddenWeight the part of receivedWeight that delegators have taken back by voting in
 *     person
 * @param address the wallet in a vote of token holders, in lower case; null in other votes
 */
public record Voter(
        UUID voterId,
        BigInteger ownWeight,
        BigInteger receivedWeight,
        @Nullable String sourcesRoot,
        BigInteger overriddenWeight,
        @Nullable String address) {

    /** The entry of an invitee as it is frozen: under its own id, without delegated weight. */
    public static Voter invitee(UUID inviteeId, BigInteger weight) {
        return new Voter(inviteeId, weight, BigInteger.ZERO, null, BigInteger.ZERO, null);
    }

    /** The weight of a ballot of this voter now. */
    public BigInteger weight() {
        return ownWeight.add(receivedWeight).subtract(overriddenWeight);
    }

    /** The hash of the frozen part of this entry, a leaf in the electorate's Merkle tree. */
    public byte[] leafHash() {
        return new EligibleVoter(voterId, ownWeight, receivedWeight, sourcesRoot).leafHash(address);
    }
}
