package com.rechain.dao.tally.record;

import com.rechain.dao.tally.json.Sha256;
import java.util.UUID;

/**
 * The log record directly before a ballot. It names the voter but not the choice, so an archive can
 * account for a replaced ballot without revealing it.
 *
 * @param nonce the ballot's nonce, from which the label's salt is derived
 */
public record BallotLabel(
        UUID proposalId, UUID voterId, int revision, String nonce, String ballotHash) {
    /** The canonical record (RFC 8785). Written by hand, because this runs for every ballot. */
    public String canonical() {
        return "{\"ballotHash\":\""
                + ballotHash
                + "\",\"kind\":\"BALLOT\",\"proposalId\":\""
                + proposalId
                + "\",\"revision\":\""
                + revision
                + "\",\"salt\":\""
                + Sha256.hex("label " + nonce).substring(0, 32)
                + "\",\"voterId\":\""
                + voterId
                + "\"}";
    }

    public String hash() {
        return Sha256.hex(canonical());
    }
}
