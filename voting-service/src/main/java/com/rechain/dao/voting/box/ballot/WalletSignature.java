package com.rechain.dao.voting.box.ballot;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.record.BallotSignature;
import org.jspecify.annotations.Nullable;

/**
 * A wallet's signature of a ballot.
 *
 * @param revision the ballot's number among this voter's ballots, from 1
 * @param hex the signature as it was sent: 0x and lower-case digits
 * @param block the block at which a contract wallet accepted it; null for the signature of a key
 */
public record WalletSignature(Address voter, int revision, String hex, @Nullable Long block) {
    public byte[] bytes() {
        return Hex.bytes(hex);
    }

    public WalletSignature acceptedAt(long number) {
        return new WalletSignature(voter, revision, hex, number);
    }

    public BallotSignature inReceipt() {
        return BallotSignature.of(bytes(), block);
    }
}
