package com.rechain.dao.proposal.proposal.lifecycle.stopping;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.content.FrozenSettings;
import com.rechain.dao.proposal.proposal.lifecycle.LifecycleOutcome;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalTransitions;
import com.rechain.dao.proposal.proposal.lifecycle.kind.VoteKind;
import com.rechain.dao.proposal.proposal.lifecycle.kind.VoteKinds;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.state.Transition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Cancels and vetoes proposals. Each change and its event are one transaction. */
@ApplicationScoped
public class StopService {
    private final ProposalTransitions transitions;
    private final ProposalEvents events;
    private final VoteKinds kinds;

    StopService(ProposalTransitions transitions, ProposalEvents events, VoteKinds kinds) {
        this.transitions = transitions;
        this.events = events;
        this.kinds = kinds;
    }

    /**
     * Cancels a published proposal. The author may do this until voting begins, moderators until
     * the vote is decided, and roles with a veto until the actions are carried out.
     */
    @Transactional
    public LifecycleOutcome cancel(
            UUID id, UUID callerId, @Nullable SpaceRole role, String reason) {
        return transitions.withLock(
                id, (proposal, now) -> cancel(proposal, new Stop(callerId, role, reason), now));
    }

    /**
     * Vetoes the actions of a proposal that has succeeded, before they are carried out. Only the
     * veto roles in its frozen settings may do this.
     */
    @Transactional
    public LifecycleOutcome veto(UUID id, UUID callerId, @Nullable SpaceRole role, String reason) {
        return transitions.withLock(
                id, (proposal, now) -> veto(proposal, new Stop(callerId, role, reason), now));
    }

    /** Cancels a published proposal unless it is decided. It checks no permission. */
    @Transactional
    public void cancelUndecided(UUID proposalId, UUID by, String reason) {
        transitions.withLock(
                proposalId,
                (proposal, now) ->
                        proposal.status() == ProposalStatus.PUBLISHED
                                ? markCanceled(proposal, by, reason, now)
                                : ProposalTransitions.wrongState(proposal, now));
    }

    /** The rights to cancel a proposal, weakest first. */
    private enum Authority {
        AUTHOR,
        MODERATOR,
        VETO
    }

    /** Who stops a proposal and why. The role is null if it was not needed. */
    private record Stop(UUID callerId, @Nullable SpaceRole role, String reason) {
        boolean moderates() {
            return role != null && role.moderates();
        }

        boolean mayVeto(@Nullable FrozenSettings terms) {
            return role != null && terms != null && terms.vetoRoles().contains(role);
        }
    }

    private LifecycleOutcome cancel(Proposal proposal, Stop request, Instant now) {
        ProposalRow vote = ProposalRow.of(proposal);
        VoteKind kind = kinds.of(vote);
        Optional<String> refusal = kind.cancelRefusal(vote, now);
        if (refusal.isPresent()) {
            return new LifecycleOutcome.NotAllowed(refusal.get());
        }
        Authority needed = neededToCancel(proposal.stateAt(now));
        if (needed == null) {
            return ProposalTransitions.wrongState(proposal, now);
        }
        Authority callerAuthority = authority(request, vote, kind);
        if (callerAuthority == null) {
            return new LifecycleOutcome.NotAllowed(cancelForbiddenMessage(proposal));
        }
        if (callerAuthority.compareTo(needed) < 0) {
            return ProposalTransitions.wrongState(proposal, now);
        }
        if (proposal.lease().isHeldAt(now)) {
            return new LifecycleOutcome.ActionRunning();
        }
        return markCanceled(proposal, request.callerId(), request.reason(), now);
    }

    private LifecycleOutcome markCanceled(Proposal proposal, UUID by, String reason, Instant now) {
        proposal.cancel(by, reason, now);
        events.sendCanceled(proposal, by, reason, now);
        return transitions.saveAndAnnounce(proposal, Transition.CANCELED, now);
    }

    /** The caller's strongest right to cancel the vote; null if there is none. */
    private static @Nullable Authority authority(Stop request, ProposalRow vote, VoteKind kind) {
        if (request.mayVeto(vote.signingAndExecution().frozenSettings())) {
            return Authority.VETO;
        }
        if (request.moderates()) {
            return Authority.MODERATOR;
        }
        return kind.authorMayCancel() && vote.isWrittenBy(request.callerId())
                ? Authority.AUTHOR
                : null;
    }

    private static String cancelForbiddenMessage(Proposal proposal) {
        return "The author may cancel the proposal until voting begins. Guardians, moderators, admins and owners"
                + " may do so until the vote is decided. Roles with a veto may do so until the actions are executed: %s."
                        .formatted(vetoRoles(proposal));
    }

    private static String vetoForbiddenMessage(Proposal proposal) {
        return "Only these roles may veto the proposal, as named when it was published: %s."
                .formatted(vetoRoles(proposal));
    }

    private static String vetoRoles(Proposal proposal) {
        FrozenSettings terms = proposal.signingAndExecution().frozenSettings();
        return terms == null || terms.vetoRoles().isEmpty()
                ? "none"
                : SpaceRole.ascending().stream()
                        .filter(terms.vetoRoles()::contains)
                        .map(SpaceRole::name)
                        .collect(Collectors.joining(", "));
    }

    /** The weakest right that cancels a proposal in this state; null if it cannot be canceled. */
    private static @Nullable Authority neededToCancel(ProposalState state) {
        return switch (state) {
            case SIGNING, PENDING -> Authority.AUTHOR;
            case ACTIVE, TALLYING, HELD -> Authority.MODERATOR;
            case CHALLENGE, QUEUED, EXECUTED_WITH_ERRORS -> Authority.VETO;
            case DRAFT,
                    COMPLETED,
                    DEFEATED,
                    NO_QUORUM,
                    TIED,
                    SURVEY_DONE,
                    VETOED,
                    EXECUTED,
                    EXPIRED,
                    CANCELED ->
                    null;
        };
    }

    private LifecycleOutcome veto(Proposal proposal, Stop request, Instant now) {
        if (!request.mayVeto(proposal.signingAndExecution().frozenSettings())) {
            return new LifecycleOutcome.NotAllowed(vetoForbiddenMessage(proposal));
        }
        ProposalState state = proposal.stateAt(now);
        if (state != ProposalState.CHALLENGE && state != ProposalState.QUEUED) {
            return ProposalTransitions.wrongState(proposal, now);
        }
        if (proposal.lease().isHeldAt(now)) {
            return new LifecycleOutcome.ActionRunning();
        }
        proposal.veto(request.callerId(), request.reason(), now);
        events.sendVetoed(proposal, request.callerId(), request.reason(), now);
        return transitions.saveAndAnnounce(proposal, Transition.VETOED, now);
    }
}
