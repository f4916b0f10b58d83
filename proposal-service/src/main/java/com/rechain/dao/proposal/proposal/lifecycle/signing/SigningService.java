package com.rechain.dao.proposal.proposal.lifecycle.signing;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.content.FrozenSettings;
import com.rechain.dao.proposal.proposal.content.VotingWindow;
import com.rechain.dao.proposal.proposal.lifecycle.LifecycleOutcome;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalTransitions;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.state.Transition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Adds and removes signatures before the vote. Each change and its event are one transaction. */
@ApplicationScoped
public class SigningService {
    private final ProposalTransitions transitions;
    private final ProposalRepository proposals;
    private final ProposalEvents events;
    private final ProposalConfig config;

    SigningService(
            ProposalTransitions transitions,
            ProposalRepository proposals,
            ProposalEvents events,
            ProposalConfig config) {
        this.transitions = transitions;
        this.proposals = proposals;
        this.events = events;
        this.config = config;
    }

    /**
     * Signs the proposal for a member with {@code role}, which has already been checked. The last
     * signature that is needed publishes the proposal for the vote.
     */
    @Transactional
    public LifecycleOutcome sign(UUID id, UUID callerId, @Nullable SpaceRole role) {
        return transitions.withLock(id, (proposal, now) -> sign(proposal, callerId, role, now));
    }

    /** Removes the caller's signature, as long as more signatures are needed. */
    @Transactional
    public LifecycleOutcome unsign(UUID id, UUID callerId) {
        return transitions.withLock(id, (proposal, now) -> unsign(proposal, callerId, now));
    }

    private LifecycleOutcome sign(
            Proposal proposal, UUID callerId, @Nullable SpaceRole role, Instant now) {
        FrozenSettings terms = proposal.signingAndExecution().frozenSettings();
        if (proposal.status() != ProposalStatus.SIGNING || terms == null) {
            return ProposalTransitions.wrongState(proposal, now);
        }
        if (proposal.authorId().equals(callerId)) {
            return new LifecycleOutcome.Refused(
                    ProposalProblem.OWN_PROPOSAL.with(
                            "Only other members can sign your proposal."));
        }
        if (role == null || !role.isAtLeast(terms.signRole())) {
            return new LifecycleOutcome.Refused(
                    PlatformProblem.FORBIDDEN.with(
                            "To sign, you need the role "
                                    + terms.signRole()
                                    + " or higher in the space."));
        }
        Instant start = proposal.wording().startsAt();
        VotingWindow window =
                VotingWindow.at(
                        now,
                        start == null || start.isBefore(now) ? null : start,
                        proposal.wording().endsAt());
        List<FieldError> errors = window.errors(now, config);
        if (!errors.isEmpty()) {
            return new LifecycleOutcome.SchedulePassed(errors);
        }
        int signed = proposals.sign(proposal.id(), callerId, now);
        proposal.updateSignatureCount(signed, now);
        if (signed < terms.signOffs()) {
            return transitions.saveAndAnnounce(proposal, Transition.SIGNED, now);
        }
        proposal.openSigned(window.start(), now);
        events.sendPublished(proposal);
        return transitions.saveAndAnnounce(proposal, Transition.PUBLISHED, now);
    }

    private LifecycleOutcome unsign(Proposal proposal, UUID callerId, Instant now) {
        if (proposal.status() != ProposalStatus.SIGNING) {
            return ProposalTransitions.wrongState(proposal, now);
        }
        proposal.updateSignatureCount(proposals.unsign(proposal.id(), callerId), now);
        return transitions.saveAndAnnounce(proposal, Transition.SIGNED, now);
    }
}
