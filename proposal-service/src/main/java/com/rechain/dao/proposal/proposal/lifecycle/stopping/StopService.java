package com.rechain.dao.proposal.proposal.lifecycle.stopping;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.content.FrozenSettings;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.lifecycle.LifecycleOutcome;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalTransitions;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.state.Transition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Cancels and vetoes proposals. Each change and its event are one transaction. */
@ApplicationScoped
public class StopService {
    private final ProposalTransitions transitions;
    private final ProposalEvents events;

    StopService(ProposalTransitions transitions, ProposalEvents events) {
        this.transitions = transitions;
        this.events = events;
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
     * roles in its terms may do this.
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
                (proposal, now) -> {
                    if (proposal.status() != ProposalStatus.PUBLISHED) {
                        return ProposalTransitions.wrongState(proposal, now);
                    }
                    proposal.cancel(by, reason, now);
                    events.canceled(proposal, by, reason, now);
                    return transitions.done(proposal, Transition.CANCELED, now);
                });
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
        if (isLedByAChair(proposal, now)) {
            return new LifecycleOutcome.NotAllowed(
                    "A vote in a meeting is canceled there, by the chair or an admin: POST /api/v1/meetings/%s/floor/votes/%s/cancel."
                            .formatted(
                                    Objects.requireNonNull(proposal.meeting()).meetingId(),
                                    proposal.id()));
        }
        boolean own = proposal.meeting() == null && proposal.authorId().equals(request.callerId());
        if (!own && !request.moderates() && !request.mayVeto(proposal.enactment().terms())) {
            return isStoppable(proposal.stateAt(now))
                    ? new LifecycleOutcome.NotAllowed(whoCancels(proposal))
                    : ProposalTransitions.wrongState(proposal, now);
        }
        boolean open =
                switch (proposal.stateAt(now)) {
                    case SIGNING, PENDING -> true;
                    case ACTIVE, TALLYING, HELD ->
                            request.moderates() || request.mayVeto(proposal.enactment().terms());
                    case CHALLENGE, QUEUED, EXECUTED_WITH_ERRORS ->
                            request.mayVeto(proposal.enactment().terms());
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
                            false;
                };
        if (!open) {
            return ProposalTransitions.wrongState(proposal, now);
        }
        if (proposal.lease().isHeldAt(now)) {
            return new LifecycleOutcome.ActionRunning();
        }
        proposal.cancel(request.callerId(), request.reason(), now);
        events.canceled(proposal, request.callerId(), request.reason(), now);
        return transitions.done(proposal, Transition.CANCELED, now);
    }

    /**
     * Canceling stays the way out for a held tally, and for a secret vote whose trustees are
     * missing.
     */
    private static boolean isLedByAChair(Proposal proposal, Instant now) {
        MeetingPart part = proposal.meeting();
        ProposalState state = proposal.stateAt(now);
        return part != null
                && part.form() != MeetingForm.POSTAL
                && state != ProposalState.HELD
                && !(state == ProposalState.TALLYING
                        && VotingSystems.rulesOf(proposal.wording()).isSecret());
    }

    private static String whoCancels(Proposal proposal) {
        return "The author may cancel the proposal until voting begins. Guardians, moderators, admins and owners"
                + " may do so until the vote is decided. Roles with a veto may do so until the actions are executed: %s."
                        .formatted(vetoRoles(proposal));
    }

    private static String whoVetoes(Proposal proposal) {
        return "Only these roles may veto the proposal, as named when it was published: %s."
                .formatted(vetoRoles(proposal));
    }

    private static String vetoRoles(Proposal proposal) {
        FrozenSettings terms = proposal.enactment().terms();
        return terms == null || terms.vetoRoles().isEmpty()
                ? "none"
                : SpaceRole.ascending().stream()
                        .filter(terms.vetoRoles()::contains)
                        .map(SpaceRole::name)
                        .collect(Collectors.joining(", "));
    }

    private static boolean isStoppable(ProposalState state) {
        return switch (state) {
            case SIGNING,
                    PENDING,
                    ACTIVE,
                    TALLYING,
                    HELD,
                    CHALLENGE,
                    QUEUED,
                    EXECUTED_WITH_ERRORS ->
                    true;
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
                    false;
        };
    }

    private LifecycleOutcome veto(Proposal proposal, Stop request, Instant now) {
        if (!request.mayVeto(proposal.enactment().terms())) {
            return new LifecycleOutcome.NotAllowed(whoVetoes(proposal));
        }
        ProposalState state = proposal.stateAt(now);
        if (state != ProposalState.CHALLENGE && state != ProposalState.QUEUED) {
            return ProposalTransitions.wrongState(proposal, now);
        }
        if (proposal.lease().isHeldAt(now)) {
            return new LifecycleOutcome.ActionRunning();
        }
        proposal.veto(request.callerId(), request.reason(), now);
        events.vetoed(proposal, request.callerId(), request.reason(), now);
        return transitions.done(proposal, Transition.VETOED, now);
    }
}
