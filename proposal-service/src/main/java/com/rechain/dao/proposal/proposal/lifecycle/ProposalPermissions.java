package com.rechain.dao.proposal.proposal.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.space.SpaceSettings;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.action.Action;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.space.permission.PermissionOutcome;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.tally.rules.TokenRule;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what a caller may do with a proposal. It asks user-service, so call it before the
 * transaction of the change.
 */
@ApplicationScoped
public class ProposalPermissions {
    private final SpacePermissions spaces;
    private final UserServiceClient users;
    private final ProposalConfig config;
    private final Clock clock;

    ProposalPermissions(
            SpacePermissions spaces, UserServiceClient users, ProposalConfig config, Clock clock) {
        this.spaces = spaces;
        this.users = users;
        this.config = config;
        this.clock = clock;
    }

    /** Whether a user may publish a proposal. */
    public sealed interface PublishPermission {
        /**
         * Yes, in this role and under these settings of the space.
         *
         * @param mostOpen how many proposals of the space can be undecided at the same time; null
         *     means any number
         * @param token null if members have the weights
         * @param totalWeight the weight of all voters; null unless the vote may be secret
         */
        record Granted(
                SpaceRole role,
                SpaceSettings settings,
                @Nullable Integer mostOpen,
                WeightScale scale,
                @Nullable TokenRule token,
                @Nullable BigInteger totalWeight)
                implements PublishPermission {}

        /** No, or it cannot be checked now. {@code problem} is the response. */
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
    public PublishPermission publish(ProposalRow row, UUID userId) {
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
        SpaceSettings settings = facts.settings();
        SpaceRole ofSpace = settings.settings().proposing().role();
        SpaceRole least =
                ofSpace.isAtLeast(config.proposingRole()) ? ofSpace : config.proposingRole();
        return switch (spaces.admit(row.spaceId(), facts.membership(), least)) {
            case PermissionOutcome.Refused(Problem problem) ->
                    new PublishPermission.Refused(problem);
            case PermissionOutcome.Admitted(SpaceRole role) ->
                    refusal(row, facts)
                            .<PublishPermission>map(PublishPermission.Refused::new)
                            .orElseGet(() ->
                                    new PublishPermission.Granted(
                                            role,
                                            settings,
                                            facts.mostOpenProposals(),
                                            facts.scale(),
                                            token(facts),
                                            total(facts)));
        };
    }

    private static @Nullable TokenRule token(PublishingFacts facts) {
        return facts.token() == null ? null : TokenRule.parse(facts.token()).orElseThrow();
    }

    private static @Nullable BigInteger total(PublishingFacts facts) {
        return facts.leastTotalWeight() == null ? null : new BigInteger(facts.leastTotalWeight());
    }

    private static boolean isOneVoteEach(ProposalRow row, PublishingFacts facts) {
        return VotingSystems.rulesOf(row.wording(), facts.settings().settings().defaultRules())
                        instanceof Parsed.Accepted<Rules>(Rules rules)
                && rules.oneMemberOneVote();
    }

    /**
     * The problem if the space is closed, its token is not ready, the weights do not fit, or an
     * action could never be carried out.
     */
    private static Optional<Problem> refusal(ProposalRow row, PublishingFacts facts) {
        if (facts.closedReason() != null) {
            return Optional.of(ProposalProblem.spaceClosed(facts.closedReason()));
        }
        if (facts.tokenProblem() != null) {
            return Optional.of(ProposalProblem.TOKEN_NOT_READY.with(facts.tokenProblem()));
        }
        Optional<Problem> tooHeavy =
                tooHeavyForSecret(facts)
                        .filter(_ -> facts.token() == null && !isOneVoteEach(row, facts));
        if (tooHeavy.isPresent()) {
            return tooHeavy;
        }
        BigInteger least = facts.leastWeight();
        if (facts.ownWeight().compareTo(least) < 0) {
            return Optional.of(belowThreshold(least, facts));
        }
        return facts.refusedChanges().stream()
                .findFirst()
                .map(refused ->
                        unfit(
                                indexOf(refused.index(), row.wording().plan().actions()),
                                refused.why()));
    }

    /** The problem if a secret vote by weight cannot be counted in the space. */
    public static Optional<Problem> tooHeavyForSecret(PublishingFacts facts) {

        return Optional.ofNullable(total(facts))
                .filter(total -> total.compareTo(SecretLimits.WEIGHT) > 0)
                .map(_ ->
                        ProposalProblem.TOO_HEAVY_FOR_SECRET.with(
                                "All weights together may be at most %s in a secret vote. Give weights fewer digits, or hold an open vote."
                                        .formatted(facts.scale().text(SecretLimits.WEIGHT))));
    }

    private static Problem belowThreshold(BigInteger least, PublishingFacts facts) {
        BigInteger weight = facts.ownWeight();
        WeightScale scale = facts.scale();
        return ProposalProblem.PROPOSAL_THRESHOLD
                .with(
                        "To publish a proposal in this space, your "
                                + (facts.token() == null ? "own" : "own and delegated")
                                + " voting weight must be at least "
                                + scale.text(least)
                                + ". It is "
                                + scale.text(weight)
                                + ".")
                .and("threshold", least.toString())
                .and("weight", weight.toString());
    }

    /** The position of the {@code number}th change of settings among all actions. */
    private static int indexOf(int number, List<Action> actions) {
        return IntStream.range(0, actions.size())
                .filter(i -> actions.get(i) instanceof Action.Settings)
                .skip(number)
                .findFirst()
                .orElseThrow();
    }

    private static Problem unfit(int index, String why) {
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
                && row.meeting() == null
                && row.stateAt(clock.instant()) == ProposalState.PENDING) {
            return new CallerRole.Known(null);
        }
        return role(row, userId);
    }

    /** The role of {@code userId} in the proposal's space. */
    public CallerRole role(ProposalRow row, UUID userId) {
        return switch (users.exactMembership(row.spaceId(), userId)) {
            case Membership.Member(var role) -> new CallerRole.Known(role);
            case Membership.NotMember _ -> new CallerRole.Known(null);
            case Membership.Unknown _ -> new CallerRole.Unknown();
        };
    }
}
