package com.rechain.dao.proposal.proposal.lifecycle;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.content.FrozenSettings;
import com.rechain.dao.proposal.proposal.lifecycle.kind.VoteKinds;
import com.rechain.dao.proposal.proposal.publication.Publication;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.proposal.state.Timelock;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.UUID;

/** Sends the events of proposals to the other services, in the transaction of the change. */
@ApplicationScoped
public class ProposalEvents {
    private final Outbox outbox;
    private final VoteKinds kinds;

    ProposalEvents(Outbox outbox, VoteKinds kinds) {
        this.outbox = outbox;
        this.kinds = kinds;
    }

    /** {@code proposal.started.v1}. */
    public record Started(UUID proposalId, UUID spaceId, Instant startedAt) {}

    /** {@code proposal.canceled.v1}. */
    public record Canceled(
            UUID proposalId,
            UUID spaceId,
            UUID canceledBy,
            String reason,
            Instant canceledAt,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean rehearsal) {}

    /** {@code proposal.concluded.v1}. */
    public record Concluded(
            UUID proposalId, UUID spaceId, ProposalOutcome outcome, Instant concludedAt) {}

    /** {@code proposal.signing-opened.v1}: the content is frozen, and other members may sign. */
    public record SigningOpened(
            UUID proposalId,
            UUID spaceId,
            UUID authorId,
            String title,
            int required,
            SpaceRole role,
            Instant openedAt) {}

    /** {@code proposal.extended.v1}. */
    public record Extended(
            UUID proposalId, UUID spaceId, Instant endsAt, String reason, Instant movedAt) {}

    /** {@code proposal.queued.v1}: the proposal has succeeded, and its actions wait. */
    public record Queued(
            UUID proposalId,
            UUID spaceId,
            String actionsHash,
            Instant challengeEndsAt,
            Instant eta,
            Instant expiresAt) {}

    /** {@code proposal.vetoed.v1}. */
    public record Vetoed(
            UUID proposalId, UUID spaceId, UUID vetoedBy, String reason, Instant vetoedAt) {}

    /** {@code proposal.executed.v1}. */
    public record Executed(UUID proposalId, UUID spaceId, Instant executedAt) {}

    /** {@code proposal.execution-failed.v1}. {@code action} is the action's position, from 1. */
    public record ExecutionFailed(
            UUID proposalId, UUID spaceId, int action, String detail, Instant failedAt) {}

    /** {@code proposal.expired.v1}. */
    public record Expired(UUID proposalId, UUID spaceId, Instant expiredAt) {}

    public void sendPublished(Proposal proposal) {
        // No flush is needed: only the row's version is stale, and the event does not contain it.
        append("proposal.published.v1", proposal, Publication.of(ProposalRow.of(proposal)));
    }

    public void sendStarted(Proposal proposal, Instant startedAt) {
        append(
                "proposal.started.v1",
                proposal,
                new Started(proposal.id(), proposal.spaceId(), startedAt));
    }

    public void sendCanceled(Proposal proposal, UUID by, String reason, Instant now) {
        append(
                "proposal.canceled.v1",
                proposal,
                new Canceled(
                        proposal.id(),
                        proposal.spaceId(),
                        by,
                        reason,
                        now,
                        proposal.isRehearsed()));
    }

    public void sendConcluded(Proposal proposal, ProposalOutcome outcome, Instant concludedAt) {
        append(
                "proposal.concluded.v1",
                proposal,
                new Concluded(proposal.id(), proposal.spaceId(), outcome, concludedAt));
    }

    public void sendSigningOpened(Proposal proposal, FrozenSettings terms, Instant now) {
        append(
                "proposal.signing-opened.v1",
                proposal,
                new SigningOpened(
                        proposal.id(),
                        proposal.spaceId(),
                        proposal.authorId(),
                        proposal.wording().title(),
                        terms.signOffs(),
                        terms.signRole(),
                        now));
    }

    public void sendExtended(Proposal proposal, Instant endsAt, String reason, Instant movedAt) {
        append(
                "proposal.extended.v1",
                proposal,
                new Extended(proposal.id(), proposal.spaceId(), endsAt, reason, movedAt));
    }

    public void sendQueued(Proposal proposal, Timelock lock) {
        append(
                "proposal.queued.v1",
                proposal,
                new Queued(
                        proposal.id(),
                        proposal.spaceId(),
                        proposal.plan().hash(),
                        lock.challengeEndsAt(),
                        lock.eta(),
                        lock.expiresAt()));
    }

    public void sendVetoed(Proposal proposal, UUID by, String reason, Instant now) {
        append(
                "proposal.vetoed.v1",
                proposal,
                new Vetoed(proposal.id(), proposal.spaceId(), by, reason, now));
    }

    /** All actions are done. */
    public void sendExecuted(Proposal proposal, Instant now) {
        append(
                "proposal.executed.v1",
                proposal,
                new Executed(proposal.id(), proposal.spaceId(), now));
    }

    /** {@code action} has failed. It is retried only when an admin asks for it. */
    public void sendExecutionFailed(Proposal proposal, int action, String detail, Instant now) {
        append(
                "proposal.execution-failed.v1",
                proposal,
                new ExecutionFailed(proposal.id(), proposal.spaceId(), action, detail, now));
    }

    /** The deadline passed before all actions were done. */
    public void sendExpired(Proposal proposal, Instant expiredAt) {
        append(
                "proposal.expired.v1",
                proposal,
                new Expired(proposal.id(), proposal.spaceId(), expiredAt));
    }

    private void append(String type, Proposal proposal, Object payload) {
        append(type, ProposalRow.of(proposal), payload);
    }

    /** Sends an event about a vote, unless its kind leaves out events of this type. */
    public void append(String type, ProposalRow vote, Object payload) {
        if (kinds.of(vote).sendsEvent(vote, type)) {
            outbox.append(type, vote.id(), payload);
        }
    }
}
