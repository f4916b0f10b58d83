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
 * Reduces the decimals of a secret vote in a token space, if its total weight would otherwise be
 * too large to decrypt.
 */
final class SecretTokenRules {
    /** The total weight is read before the vote's snapshot block, and may grow until then. */
    private static final BigInteger HEADROOM = BigInteger.TWO;

    private SecretTokenRules() {}

    /** Fits complete rules to the total weight. Both have the decimals of the space. */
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
        int most = TokenRule.weightDecimalsFor(total, spaceDecimals);
        return IntStream.rangeClosed(
                        TokenRule.weightDecimalsFor(total.multiply(HEADROOM), spaceDecimals), most)
                .filter(decimals -> decimals == spaceDecimals || canConvert(draft, decimals))
                .mapToObj(decimals -> convert(rules, token, decimals))
                .flatMap(Optional::stream)
                .findFirst()
                .<RulesOutcome>map(RulesOutcome.Complete::new)
                .orElseGet(() ->
                        refused(
                                "A secret vote on this token has %d decimals. Round the amounts in the rules and actions to these, and change the minimum balance only in an open vote."
                                        .formatted(most)));
    }

    /** An action's minimum balance is never converted, so voters would be shown a wrong amount. */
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
