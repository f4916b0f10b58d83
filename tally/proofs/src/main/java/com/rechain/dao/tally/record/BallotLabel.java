package com.rechain.dao.tally.record;

import com.rechain.dao.tally.json.Sha256;
import java.util.UUID;

/**
 * The record that stands in the log directly before a ballot. It says whose ballot follows, and not
 * its choice, so an archive can explain a replaced ballot without showing it.
 *
 * @param nonce the nonce of the ballot, which the label does not show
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
