package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.platform.background.event.outbox.OutboxMessage;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan.RecordedCast;
import java.util.ArrayList;
import java.util.List;

/**
 * The events of a batch: first one for each recorded ballot, then one for each ballot that lost
 * weight, then one for each ballot that was cast through a mail link and must be confirmed.
 */
public final class BatchEvents {
    private BatchEvents() {}

    public static List<OutboxMessage> of(BatchPlan plan) {
        List<OutboxMessage> events = new ArrayList<>(plan.recorded().size());
        plan.recorded().forEach(ballot -> events.add(recorded(ballot)));
        plan.overrides().reweightedBallots().forEach(ballot -> events.add(reweighted(ballot)));
        for (RecordedCast ballot : plan.recorded()) {
            if (ballot.cast().byLink() && ballot.cast().box().kind().confirmsLinkBallots()) {
                events.add(BallotCastByLink.of(ballot));
            }
        }
        return events;
    }

    private static OutboxMessage recorded(RecordedCast ballot) {
        return new OutboxMessage(
                Ids.next(),
                BallotRecorded.TYPE,
                ballot.receipt().proposalId(),
                ballot.receipt().castAt(),
                ballot.cast().traceparent(),
                BallotRecorded.payload(ballot.receipt(), ballot.cast().box().hidesUntilClose()));
    }

    private static OutboxMessage reweighted(BallotReweighted ballot) {
        return new OutboxMessage(
                Ids.next(),
                BallotReweighted.TYPE,
                ballot.ballot().proposalId(),
                ballot.at(),
                ballot.traceparent(),
                ballot.payload());
    }
}
