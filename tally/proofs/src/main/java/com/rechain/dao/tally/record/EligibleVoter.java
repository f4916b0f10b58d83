package com.rechain.dao.tally.record;

import com.rechain.dao.tally.log.MerkleTree;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One voter of a frozen electorate, as it is hashed into the electorate's Merkle tree.
 *
 * @param receivedWeight the weight that others have delegated to this voter
 * @param sourcesRoot the Merkle root of these delegations, in hexadecimal; null if there are none
 */
public record EligibleVoter(
        UUID voterId,
        BigInteger ownWeight,
        BigInteger receivedWeight,
        @Nullable String sourcesRoot) {

    /** The RFC 8785 text: its fields in order, nothing to escape. */
    public String canonical() {
        return canonical(null);
    }

    /** The RFC 8785 text with a token holder's lower-case wallet address; null for a member. */
    public String canonical(@Nullable String address) {
        return (address == null ? "{" : "{\"address\":\"" + address + "\",")
                + "\"ownWeight\":\""
                + ownWeight
                + "\",\"receivedWeight\":\""
                + receivedWeight
                + (sourcesRoot == null ? "" : "\",\"sourcesRoot\":\"" + sourcesRoot)
                + "\",\"voterId\":\""
                + voterId
                + "\"}";
    }

    /** The entry's leaf in the electorate's Merkle tree. */
    public byte[] leafHash() {
        return leafHash(null);
    }

    public byte[] leafHash(@Nullable String address) {
        return MerkleTree.leafHash(canonical(address).getBytes(StandardCharsets.US_ASCII));
    }
}
