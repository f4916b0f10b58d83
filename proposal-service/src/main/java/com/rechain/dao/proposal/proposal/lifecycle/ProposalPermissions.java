package com.rechain.dao.proposal.proposal.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.action.Action;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.lifecycle.kind.VoteKinds;
import com.rechain.dao.proposal.proposal.lifecycle.kind.WeightSource;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.space.permission.PermissionOutcome;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a caller may publish a proposal, and looks up their role for other changes. It
 * calls user-service, so use it before the transaction of the change.
 */
@ApplicationScoped
public class ProposalPermissions {
    private final SpacePermissions spaces;
    private final UserServiceClient users;
    private final VoteKinds kinds;
    private final ProposalConfig config;
    private final Clock clock;

    ProposalPermissions(
            SpacePermissions spaces,
            UserServiceClient users,
            VoteKinds kinds,
            ProposalConfig config,
            Clock clock) {
        this.spaces = spaces;
        this.users = users;
        this.kinds = kinds;
        this.config = config;
        this.clock = clock;
    }

    /** Whether a user may publish a proposal. */
    public sealed interface PublishPermission {
        /** The user may publish, in this role. {@code space} has the settings and limits. */
        record Granted(SpaceRole role, PublishingFacts space, WeightSource weights)
                implements PublishPermission {}

        /** The user may not publish, or the check failed. {@code problem} is the response. */
        record Refused(Problem problem) implements PublishPermission {}
    }

    /** The role of a user in the space of a proposal. */
    public sealed interface CallerRole {
        /** The role; null if there is none, or if it was not needed. */
        record Known(@Nullable SpaceRole role) implements CallerRole {}

        /** The membership cannot be checked now. */
        record Unknown() implements CallerRole {}
    }

    /** Whether {@code userId} may publish the proposal, and under which settings. */
    public PublishPermission checkPublishing(ProposalRow row, UUID userId) {
        if (!row.isWrittenBy(userId)) {
            return new PublishPermission.Refused(
                    PlatformProblem.FORBIDDEN.with("Only the author may publish the proposal."));
        }
        List<Action> actions = row.wording().plan().actions();
        boolean secret = VotingSystems.rulesOf(row.wording()).isSecret();
        return users.publishing(
                        row.spaceId(), userId, clock.instant(), settingChanges(actions), secret)
                .map(facts -> decide(row, facts))
                .orElseGet(
                        () -> new PublishPermission.Refused(ProposalProblem.membershipUnknown()));
    }

    private static List<ObjectNode> settingChanges(List<Action> actions) {
        return actions.stream()
                .filter(Action.Settings.class::isInstance)
                .map(action -> ((Action.Settings) action).changes())
                .toList();
    }

    private PublishPermission decide(ProposalRow row, PublishingFacts facts) {
        WeightSource weights = kinds.weightsOf(facts);
        SpaceRole ofSpace = facts.settings().settings().proposing().role();
        SpaceRole minRole =
                ofSpace.isAtLeast(config.proposingRole()) ? ofSpace : config.proposingRole();
        return switch (spaces.admit(row.spaceId(), facts.membership(), minRole)) {
            case PermissionOutcome.Refused(Problem problem) ->
                    new PublishPermission.Refused(problem);
            case PermissionOutcome.Admitted(SpaceRole role) ->
                    refusal(row, facts, weights)
                            .<PublishPermission>map(PublishPermission.Refused::new)
                            .orElseGet(() -> new PublishPermission.Granted(role, facts, weights));
        };
    }

    /**
     * The problem if the space is closed, its weights do not allow the vote, the author has too
     * little weight, or an action could never be carried out.
     */
    private static Optional<Problem> refusal(
            ProposalRow row, PublishingFacts facts, WeightSource weights) {
        if (facts.closedReason() != null) {
            return Optional.of(ProposalProblem.spaceClosed(facts.closedReason()));
        }
        Optional<Problem> unfitWeights = weights.refusal(row, facts);
        if (unfitWeights.isPresent()) {
            return unfitWeights;
        }
        BigInteger minWeight = weights.requiredWeight(facts);
        if (facts.ownWeight().compareTo(minWeight) < 0) {
            return Optional.of(belowThreshold(minWeight, facts, weights));
        }
        return facts.refusedChanges().stream()
                .findFirst()
                .map(refused ->
                        invalidSettingsAction(
                                indexOf(refused.index(), row.wording().plan().actions()),
                                refused.why()));
    }

    private static Problem belowThreshold(
            BigInteger minWeight, PublishingFacts facts, WeightSource weights) {
        BigInteger weight = facts.ownWeight();
        WeightScale scale = facts.scale();
        return ProposalProblem.PROPOSAL_THRESHOLD
                .with(
                        "To publish a proposal in this space, your "
                                + weights.thresholdWeightName()
                                + " voting weight must be at least "
                                + scale.text(minWeight)
                                + ". It is "
                                + scale.text(weight)
                                + ".")
                .and("threshold", minWeight.toString())
                .and("weight", weight.toString());
    }

    /** Converts an index among the settings actions to an index among all actions. */
    private static int indexOf(int number, List<Action> actions) {
        return IntStream.range(0, actions.size())
                .filter(i -> actions.get(i) instanceof Action.Settings)
                .skip(number)
                .findFirst()
                .orElseThrow();
    }

    private static Problem invalidSettingsAction(int index, String why) {
        return ProposalProblem.ACTION_UNFIT
                .with(
                        "The space would refuse the new settings. Edit the action, then publish again.")
                .because("actions[" + index + "].changes", "settings", why);
    }

    /**
     * The role in which {@code userId} may cancel or veto the proposal. user-service is not asked
     * if being the author is enough.
     */
    public CallerRole roleToStop(ProposalRow row, UUID userId) {
        if (row.isWrittenBy(userId)
                && kinds.of(row).authorMayCancel()
                && row.stateAt(clock.instant()) == ProposalState.PENDING) {
            return new CallerRole.Known(null);
        }
        return role(row, userId);
    }

    public CallerRole role(ProposalRow row, UUID userId) {
        return switch (users.exactMembership(row.spaceId(), userId)) {
            case Membership.Member(var role) -> new CallerRole.Known(role);
            case Membership.NotMember _ -> new CallerRole.Known(null);
            case Membership.Unknown _ -> new CallerRole.Unknown();
        };
    }
}
