package com.rechain.dao.voting.box;

import com.rechain.dao.platform.background.event.outbox.OutboxMessage;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.tally.record.VoteRecord;
import java.time.Instant;
import java.util.UUID;

/**
 * The payload of vote.window-moved.v1.
 *
 * @param endsAt the new end
 */
public record WindowMoved(
        UUID proposalId, UUID spaceId, Instant endsAt, Reason reason, Instant movedAt) {
    public static final String TYPE = "vote.window-moved.v1";

    public OutboxMessage message() {
        String payload =
                "{\"proposalId\":\"%s\",\"spaceId\":\"%s\",\"endsAt\":\"%s\",\"reason\":\"%s\",\"movedAt\":\"%s\"}"
                        .formatted(proposalId, spaceId, endsAt, reason, movedAt);
        return new OutboxMessage(Ids.next(), TYPE, proposalId, movedAt, null, payload);
    }

    public VoteRecord logRecord() {
        return new VoteRecord(VoteRecord.Kind.END_MOVED, proposalId)
                .with("endsAt", endsAt)
                .with("reason", reason);
    }

    /** Why the end of a vote has moved. */
    public enum Reason {
        /** A late ballot reached the quorum. */
        EXTENDED,
        /** No later ballot could have changed the outcome. */
        DECIDED,
        /** The super-quorum was reached, so the vote ended at once. */
        SUPER_QUORUM,
        /** The chair has closed or extended the vote. */
        CHAIR
    }
}
