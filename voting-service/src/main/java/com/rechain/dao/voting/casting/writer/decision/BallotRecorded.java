package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.voting.box.ballot.Receipt;

/** The payload of ballot.recorded.v1. */
public final class BallotRecorded {
    public static final String TYPE = "ballot.recorded.v1";

    private BallotRecorded() {}

    /**
     * Writes the JSON by hand because this runs for every ballot; no value needs an escape. The
     * choice of a hidden ballot is left out.
     */
    public static String payload(Receipt receipt, boolean hidden) {
        return "{\"proposalId\":\""
                + receipt.proposalId()
                + "\",\"voterId\":\""
                + receipt.voterId()
                + "\",\"revision\":"
                + receipt.revision()
                + ",\"choice\":"
                + (hidden ? "null" : receipt.choice())
                + ",\"weight\":\""
                + receipt.weight()
                + "\",\"ballotHash\":\""
                + receipt.ballotHash()
                + "\",\"castAt\":\""
                + receipt.castAt()
                + "\"}";
    }
}
