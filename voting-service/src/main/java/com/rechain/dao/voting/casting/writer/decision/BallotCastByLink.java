package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.platform.background.event.outbox.OutboxMessage;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.voting.box.ballot.Receipt;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan.RecordedCast;

/**
 * The event ballot.cast-by-link.v1: a ballot was cast through a personal link in a mail. It
 * triggers a confirmation mail to the voter, and omits the choice.
 */
final class BallotCastByLink {
    private static final String TYPE = "ballot.cast-by-link.v1";
    private static final String PAYLOAD =
            """
            {"proposalId":"%s","spaceId":"%s","voterId":"%s","castAt":"%s"}\
            """;

    private BallotCastByLink() {}

    static OutboxMessage of(RecordedCast ballot) {
        Receipt receipt = ballot.receipt();
        SubmittedBallot cast = ballot.cast();
        return new OutboxMessage(
                Ids.next(),
                TYPE,
                receipt.proposalId(),
                receipt.castAt(),
                cast.traceparent(),
                PAYLOAD.formatted(
                        receipt.proposalId(),
                        cast.box().spaceId(),
                        receipt.voterId(),
                        receipt.castAt()));
    }
}
