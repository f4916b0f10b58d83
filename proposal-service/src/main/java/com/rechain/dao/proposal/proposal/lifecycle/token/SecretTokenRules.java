package com.rechain.dao.proposal.proposal.lifecycle.token;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.weight.RuleAmounts;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.action.Action;
import com.rechain.dao.proposal.proposal.content.WeightAmounts;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.lifecycle.kind.RulesOutcome;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.tally.rules.TokenRule;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rounds the weights of a secret ERC-20 token vote to fewer decimals if their total would otherwise
 * be too large to decrypt.
 */
final class SecretTokenRules {
    /** A safety factor: the total weight may still grow until the vote's snapshot block. */
    private static final BigInteger HEADROOM = BigInteger.TWO;

    private SecretTokenRules() {}

    /** Returns the rules with few enough decimals, or refuses. Inputs use the space's decimals. */
    static RulesOutcome fit(Rules rules, ProposalRow draft, @Nullable String totalWeight) {
        if (totalWeight == null || !rules.isSecret()) {
            return new RulesOutcome.Complete(rules);
        }
        BigInteger total = new BigInteger(totalWeight);
        TokenRule token = Objects.requireNonNull(rules.token());
        int spaceDecimals = token.weightDecimals();
        if (total.divide(BigInteger.TEN.pow(spaceDecimals)).compareTo(SecretLimits.WEIGHT) > 0) {
            return refused(
                    "At most %d tokens can take part in a secret vote. Exclude large holders, or hold an open vote."
                            .formatted(SecretLimits.WEIGHT));
        }
        int maxDecimals = TokenRule.weightDecimalsFor(total, spaceDecimals);
        return IntStream.rangeClosed(
                        TokenRule.weightDecimalsFor(total.multiply(HEADROOM), spaceDecimals),
                        maxDecimals)
                .filter(decimals -> decimals == spaceDecimals || canConvert(draft, decimals))
                .mapToObj(decimals -> convert(rules, token, decimals))
                .flatMap(Optional::stream)
                .findFirst()
                .<RulesOutcome>map(RulesOutcome.Complete::new)
                .orElseGet(() ->
                        refused(
                                "A secret vote on this token has %d decimals. Round the amounts in the rules and actions to these, and change the minimum balance only in an open vote."
                                        .formatted(maxDecimals)));
    }

    /** False if an amount does not fit, or an action sets a minimum balance (never converted). */
    private static boolean canConvert(ProposalRow draft, int decimals) {
        Wording wording = draft.wording();
        return wording.plan().actions().stream()
                        .noneMatch(action ->
                                action instanceof Action.Settings(ObjectNode changes)
                                        && changes.path("token").has("minimum"))
                && WeightAmounts.convert(wording, draft.scale().decimals(), decimals)
                        instanceof WeightAmounts.Outcome.Converted;
    }

    private static Optional<Rules> convert(Rules rules, TokenRule token, int decimals) {
        if (!(RuleAmounts.inRules(rules.toJson()).convert(token.weightDecimals(), decimals)
                instanceof RuleAmounts.Conversion.Converted(ObjectNode json))) {
            return Optional.empty();
        }
        BigInteger minimum =
                new BigDecimal(token.minimum(), token.weightDecimals())
                        .setScale(decimals, RoundingMode.UP)
                        .unscaledValue();
        json.withObject("/token")
                .put("weightDecimals", Integer.toString(decimals))
                .put("minimum", minimum.toString());
        return Optional.of(Rules.parse(json).orElseThrow());
    }

    private static RulesOutcome refused(String detail) {
        return new RulesOutcome.Refused(ProposalProblem.TOO_HEAVY_FOR_SECRET.with(detail));
    }
}
