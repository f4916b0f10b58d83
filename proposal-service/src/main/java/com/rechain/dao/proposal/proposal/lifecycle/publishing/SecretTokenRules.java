package com.rechain.dao.proposal.proposal.lifecycle.publishing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.weight.RuleAmounts;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.action.Action;
import com.rechain.dao.proposal.proposal.content.WeightAmounts;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.tally.rules.TokenRule;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the secret vote of a token fewer decimals than its space has, if the total weight could
 * otherwise not be decrypted.
 */
final class SecretTokenRules {
    /** The total is from an earlier block than the vote's, so it gets room to grow. */
    private static final BigInteger HEADROOM = BigInteger.TWO;

    private SecretTokenRules() {}

    /** Fits complete rules to the {@code total} weight. Both have the decimals of the space. */
    static RulesOutcome fit(Rules rules, Proposal draft, @Nullable BigInteger total) {
        TokenRule token = rules.token();
        if (token == null || total == null || !rules.isSecret()) {
            return new RulesOutcome.Complete(rules);
        }
        int ofSpace = token.weightDecimals();
        if (total.divide(BigInteger.TEN.pow(ofSpace)).compareTo(SecretLimits.WEIGHT) > 0) {
            return refused(
                    "At most %d tokens can take part in a secret vote. Exclude large holders, or hold an open vote."
                            .formatted(SecretLimits.WEIGHT));
        }
        int most = TokenRule.weightDecimalsFor(total, ofSpace);
        return IntStream.rangeClosed(
                        TokenRule.weightDecimalsFor(total.multiply(HEADROOM), ofSpace), most)
                .filter(decimals -> decimals == ofSpace || canConvert(draft, decimals))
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
    private static boolean canConvert(Proposal draft, int decimals) {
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
