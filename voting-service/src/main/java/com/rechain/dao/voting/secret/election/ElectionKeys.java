package com.rechain.dao.voting.secret.election;

import com.rechain.dao.platform.encoding.Digests;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.tally.secret.Credential;
import com.rechain.dao.tally.secret.group.Scalars;
import java.math.BigInteger;
import java.util.UUID;

/**
 * The server's secrets for one secret vote: its part of the decryption key, and the seed from which
 * the voters' signing keys are derived.
 */
public record ElectionKeys(BigInteger serverKey, BigInteger credentialSeed) {

    static ElectionKeys random() {
        return new ElectionKeys(Scalars.random(), Scalars.random());
    }

    /**
     * Derives a voter's credential.
     *
     * @param voterId the id in the frozen electorate
     */
    public Credential credential(UUID voterId) {
        return Credential.of(
                Digests.hmacSha256(credentialSeed.toByteArray(), Ids.toBytes(voterId)));
    }

    @Override
    public String toString() {
        return "the keys of an election";
    }
}
