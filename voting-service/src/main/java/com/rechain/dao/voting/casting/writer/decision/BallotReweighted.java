package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.voting.box.ballot.BallotKey;
import java.math.BigInteger;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The payload of ballot.reweighted.v1: a ballot lost weight because a delegator voted in person.
 *
 * @param by the delegator who voted
 * @param revision the revision of the ballot that lost weight
 */
public record BallotReweighted(
        BallotKey ballot,
        UUID by,
        int revision,
        BigInteger before,
        BigInteger after,
        Instant at,
        @Nullable String traceparent) {
    static final String TYPE = "ballot.reweighted.v1";

    /** Written by hand like {@link BallotRecorded}; no value needs an escape. */
    String payload() {
        return "{\"proposalId\":\""
                + ballot.proposalId()
                + "\",\"voterId\":\""
                + ballot.voterId()
                + "\",\"revision\":"
                + revision
                + ",\"overriddenBy\":\""
                + by
                + "\",\"weightBefore\":\""
                + before
                + "\",\"weight\":\""
                + after
                + "\",\"at\":\""
                + at
                + "\"}";
    }
}
