package com.rechain.dao.proposal.proposal.lifecycle.voting;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.proposal.proposal.MovedEnd;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.lifecycle.kind.CertifiedResult;
import com.rechain.dao.proposal.proposal.lifecycle.kind.VoteKinds;
import com.rechain.dao.proposal.proposal.sorting.SortKeyHistory;
import com.rechain.dao.proposal.proposal.sorting.SortKeys;
import com.rechain.dao.proposal.proposal.state.ProposalChanged;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.state.Timelock;
import com.rechain.dao.proposal.proposal.state.Transition;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Applies the events of voting-service to proposals: the electorate is frozen, the end has moved,
 * the result is certified.
 */
@ApplicationScoped
public class VotingEventHandler implements EventHandler {
    private static final String READY = "electorate.ready.v1";
    private static final String CERTIFIED = "result.certified.v1";
    private static final String MOVED = "vote.window-moved.v1";

    private final ProposalRepository proposals;
    private final SortKeyHistory sorting;
    private final StartAnnouncer starts;
    private final VoteKinds kinds;
    private final ProposalEvents events;
    private final EventPayloads payloads;
    private final Clock clock;
    private final jakarta.enterprise.event.Event<ProposalChanged> changes;

    VotingEventHandler(
            ProposalRepository proposals,
            SortKeyHistory sorting,
            StartAnnouncer starts,
            VoteKinds kinds,
            ProposalEvents events,
            EventPayloads payloads,
            Clock clock,
            jakarta.enterprise.event.Event<ProposalChanged> changes) {
        this.proposals = proposals;
        this.sorting = sorting;
        this.starts = starts;
        this.kinds = kinds;
        this.events = events;
        this.payloads = payloads;
        this.clock = clock;
        this.changes = changes;
    }

    record ElectorateReady(
            @Nullable UUID proposalId,
            @Nullable Instant readyAt,
            @Nullable Integer weightDecimals,
            @Nullable String weightUnit) {}

    record ResultCertified(
            @Nullable UUID proposalId,
            @Nullable ProposalOutcome outcome,
            @Nullable CertifiedResult result,
            @Nullable Instant certifiedAt) {}

    /** Why the end of a vote has moved. DECIDED and SUPER_QUORUM end it early. */
    enum MoveReason {
        EXTENDED,
        DECIDED,
        SUPER_QUORUM,
        CHAIR
    }

    record WindowMoved(
            @Nullable UUID proposalId,
            @Nullable Instant endsAt,
            @Nullable MoveReason reason,
            @Nullable Instant movedAt) {}

    @Override
    public Set<String> types() {
        return Set.of(READY, CERTIFIED, MOVED);
    }

    @Override
    public void handle(Event event) {
        switch (event.type()) {
            case READY -> markElectorateReady(payloads.read(event, ElectorateReady.class));
            case CERTIFIED -> conclude(payloads.read(event, ResultCertified.class));
            case MOVED -> moveEnd(payloads.read(event, WindowMoved.class));
            default -> throw new IllegalArgumentException("Unexpected event type " + event.type());
        }
    }

    private void markElectorateReady(ElectorateReady ready) {
        Instant readyAt = required(ready.readyAt(), "readyAt").truncatedTo(ChronoUnit.MICROS);
        Proposal proposal = lockProposal(ready.proposalId());
        if (proposal.status() != ProposalStatus.PUBLISHED
                || proposal.timeline().electorateReadyAt() != null) {
            return;
        }
        Instant now = clock.instant();
        proposal.markElectorateReady(readyAt, now);
        proposal.setScale(
                new WeightScale(
                        Objects.requireNonNullElse(ready.weightDecimals(), 0), ready.weightUnit()));
        changes.fire(new ProposalChanged(proposal.id(), proposal.spaceId(), Transition.READY));
        starts.announceIfDue(proposal, now);
    }

    private void conclude(ResultCertified result) {
        ProposalOutcome outcome = required(result.outcome(), "outcome");
        Instant certifiedAt =
                required(result.certifiedAt(), "certifiedAt").truncatedTo(ChronoUnit.MICROS);
        Proposal proposal = lockProposal(result.proposalId());
        if (proposal.status() != ProposalStatus.PUBLISHED) {
            return;
        }
        if (outcome.isFinal()) {
            // A certified vote has opened, even if this clock is a little behind voting-service's.
            Instant now = clock.instant();
            starts.announceIfDue(proposal, now.isBefore(certifiedAt) ? certifiedAt : now);
            proposal.conclude(outcome, certifiedAt, clock.instant());
            events.sendConcluded(proposal, outcome, certifiedAt);
            Timelock lock = proposal.timelock();
            if (lock != null) {
                events.sendQueued(proposal, lock);
            }
            CertifiedResult certified =
                    Objects.requireNonNullElse(result.result(), CertifiedResult.MISSING);
            ProposalRow vote = ProposalRow.of(proposal);
            kinds.of(vote).onDecided(vote, outcome, certified);
            changes.fire(
                    new ProposalChanged(proposal.id(), proposal.spaceId(), Transition.CONCLUDED));
        } else if (proposal.timeline().outcome() == null) {
            proposal.hold(clock.instant());
            changes.fire(new ProposalChanged(proposal.id(), proposal.spaceId(), Transition.HELD));
        }
    }

    private void moveEnd(WindowMoved move) {
        Instant endsAt = required(move.endsAt(), "endsAt").truncatedTo(ChronoUnit.MICROS);
        Instant movedAt = required(move.movedAt(), "movedAt").truncatedTo(ChronoUnit.MICROS);
        MoveReason reason = required(move.reason(), "reason");
        Proposal proposal = lockProposal(move.proposalId());
        MovedEnd before = proposal.movedEnd();
        boolean running =
                proposal.status() == ProposalStatus.PUBLISHED
                        && proposal.timeline().outcome() == null;
        if (!running || (before != null && !movedAt.isAfter(before.decidedAt()))) {
            return;
        }
        Instant now = clock.instant();
        // The vote was open when its end moved, so its start must be announced first.
        starts.announceIfDue(proposal, now.isBefore(movedAt) ? movedAt : now);
        SortKeys keys = proposal.sortKeys();
        proposal.moveEnd(endsAt, movedAt, now);
        events.sendExtended(proposal, endsAt, reason.name(), movedAt);
        changes.fire(new ProposalChanged(proposal.id(), proposal.spaceId(), Transition.EXTENDED));
        sorting.recordIfChanged(proposal.id(), keys, proposal.sortKeys(), now);
    }

    private Proposal lockProposal(@Nullable UUID proposalId) {
        UUID id = required(proposalId, "proposalId");
        return proposals
                .lock(id)
                .orElseThrow(() -> new PoisonEventException("there is no proposal " + id));
    }
}
