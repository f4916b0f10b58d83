package com.rechain.dao.proposal.proposal.lifecycle.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SecretLimits;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The default {@link WeightSource}: checks and completes a draft's rules in a space that stores a
 * voting weight for each member, and so uses no ERC-20 token.
 */
@ApplicationScoped
@Priority(-1)
public class MemberWeights implements WeightSource {
    @Override
    public boolean appliesTo(PublishingFacts space) {
        return true;
    }

    @Override
    public Optional<Problem> refusal(ProposalRow draft, PublishingFacts space) {
        return tooHeavyForSecret(space).filter(_ -> !isOneVoteEach(draft, space));
    }

    @Override
    public String thresholdWeightName() {
        return "own";
    }

    @Override
    public RulesOutcome completeRules(ProposalRow draft, PublishingFacts space) {
        JsonNode defaults = space.settings().settings().defaultRules();
        return completeRules(draft.wording(), draft.scale().decimals(), defaults, space.scale());
    }

    /** Like {@link RulesOutcome#complete}, but refuses rules that name an ERC-20 token. */
    public static RulesOutcome completeRules(
            Wording wording, int decimals, @Nullable JsonNode defaults, WeightScale space) {
        return RulesOutcome.complete(wording, decimals, defaults, space)
                .then(rules ->
                        rules.token() == null
                                ? new RulesOutcome.Complete(rules)
                                : RulesOutcome.wrongToken());
    }

    /** The problem if the total weight of the space is too large to count a secret vote. */
    public static Optional<Problem> tooHeavyForSecret(PublishingFacts space) {
        return Optional.ofNullable(space.leastTotalWeight())
                .filter(total -> new BigInteger(total).compareTo(SecretLimits.WEIGHT) > 0)
                .map(_ ->
                        ProposalProblem.TOO_HEAVY_FOR_SECRET.with(
                                "All weights together may be at most %s in a secret vote. Give weights fewer digits, or hold an open vote."
                                        .formatted(space.scale().text(SecretLimits.WEIGHT))));
    }

    private static boolean isOneVoteEach(ProposalRow draft, PublishingFacts space) {
        return VotingSystems.rulesOf(draft.wording(), space.settings().settings().defaultRules())
                        instanceof Parsed.Accepted<Rules>(Rules rules)
                && rules.oneMemberOneVote();
    }
}
