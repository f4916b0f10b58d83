package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.voting.box.ballot.BallotKey;
import java.math.BigInteger;
import java.util.UUID;

/** The key of a flow: delegated weight that was frozen with the electorate of a proposal. */
public record FlowKey(UUID proposalId, int number) {

    /**
     * A flow that still gives its target weight. It ends when a voter on its path casts a first
     * ballot.
     */
    public record LiveFlow(FlowKey key, UUID targetId, BigInteger amount) {
        public BallotKey target() {
            return new BallotKey(key.proposalId(), targetId);
        }
    }
}
