package com.rechain.dao.proposal.proposal.lifecycle.publishing;

import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import com.rechain.dao.proposal.proposal.content.FrozenSettings;
import com.rechain.dao.proposal.proposal.content.RuleErrors;
import com.rechain.dao.proposal.proposal.content.VotingWindow;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.lifecycle.LifecycleOutcome;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalPermissions.PublishPermission.Granted;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalTransitions;
import com.rechain.dao.proposal.proposal.lifecycle.kind.RulesOutcome;
import com.rechain.dao.proposal.proposal.lifecycle.kind.WeightSource;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.state.Transition;
import com.rechain.dao.tally.rules.Rules;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Publishes drafts. The change and its event are one transaction. */
@ApplicationScoped
public class PublishService {
    private final ProposalTransitions transitions;
    private final ProposalEvents events;
    private final PublishChecks checks;
    private final ProposalConfig config;

    PublishService(
            ProposalTransitions transitions,
            ProposalEvents events,
            PublishChecks checks,
            ProposalConfig config) {
        this.transitions = transitions;
        this.events = events;
        this.checks = checks;
        this.config = config;
    }

    /**
     * Publishes the draft, which freezes its wording and rules. The caller has already been
     * checked: it is the author, who has this {@code permission}.
     */
    @Transactional
    public LifecycleOutcome publish(UUID id, IfMatch expected, Granted permission) {
        return transitions.withLock(
                id, (proposal, now) -> publish(proposal, expected, permission, now));
    }

    private LifecycleOutcome publish(
            Proposal draft, IfMatch expected, Granted permission, Instant now) {
        if (draft.status() != ProposalStatus.DRAFT) {
            return ProposalTransitions.wrongState(draft, now);
        }
        String etag = ProposalTransitions.view(draft, now).etag();
        if (!expected.accepts(etag)) {
            return new LifecycleOutcome.Stale(etag);
        }
        Wording wording = draft.wording();
        VotingWindow window = VotingWindow.at(now, wording.startsAt(), wording.endsAt());
        List<FieldError> errors = window.errors(now, config);
        if (!errors.isEmpty()) {
            return new LifecycleOutcome.SchedulePassed(errors);
        }
        Optional<Problem> refusal = checks.refusal(draft, permission, now);
        if (refusal.isPresent()) {
            return new LifecycleOutcome.Refused(refusal.get());
        }
        return complete(draft, permission, window.start(), now);
    }

    private LifecycleOutcome complete(
            Proposal draft, Granted permission, Instant startsAt, Instant now) {
        PublishingFacts space = permission.space();
        WeightSource weights = permission.weights();
        return switch (weights.completeRules(ProposalRow.of(draft), space)) {
            case RulesOutcome.Refused(Problem problem) -> new LifecycleOutcome.Refused(problem);
            case RulesOutcome.Complete(Rules rules) when rules.needsMeeting() ->
                    new LifecycleOutcome.Refused(
                            RulesOutcome.invalidRules(List.of(RuleErrors.meetingNeeded()))
                                    .problem());
            case RulesOutcome.Complete(Rules rules) -> {
                draft.convertTo(
                        new WeightScale(
                                weights.decimals(rules, space),
                                rules.oneMemberOneVote() ? null : space.scale().unit()));
                yield freeze(draft, rules, FrozenSettings.of(space.settings()), startsAt, now);
            }
        };
    }

    private LifecycleOutcome freeze(
            Proposal draft, Rules rules, FrozenSettings terms, Instant startsAt, Instant now) {
        FrozenSettings frozenSettings = terms.withDelay(draft.plan().delaySeconds());
        if (frozenSettings.signOffs() > 0) {
            draft.askForSignatures(rules, frozenSettings, now);
            events.sendSigningOpened(draft, frozenSettings, now);
            return transitions.saveAndAnnounce(draft, Transition.SIGNING, now);
        }
        draft.publish(rules, frozenSettings, startsAt, now);
        events.sendPublished(draft);
        return transitions.saveAndAnnounce(draft, Transition.PUBLISHED, now);
    }
}
