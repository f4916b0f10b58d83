package com.rechain.dao.proposal.proposal.lifecycle.token;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.content.RuleErrors;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.lifecycle.kind.RulesOutcome;
import com.rechain.dao.proposal.proposal.lifecycle.kind.WeightSource;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.TokenRule;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Weights from the balances of an ERC-20 token. Publishing puts the space's token into the rules;
 * authors can neither choose nor remove it. Rules copied from an earlier vote get the token's
 * current settings.
 */
@ApplicationScoped
class TokenWeights implements WeightSource {
    private static final String TOKEN = "token";
    private static final String DELEGATION = "delegation";
    private static final List<String> MEMBER_ONLY_RULES =
            List.of(DELEGATION, "oneMemberOneVote", "inviteesEligible");

    @Override
    public boolean appliesTo(PublishingFacts space) {
        return space.token() != null;
    }

    @Override
    public Optional<Problem> refusal(ProposalRow draft, PublishingFacts space) {
        return Optional.ofNullable(space.tokenProblem()).map(ProposalProblem.TOKEN_NOT_READY::with);
    }

    /** Authors, moderators and admins are appointed, so they need no tokens. */
    @Override
    public BigInteger requiredWeight(PublishingFacts space) {
        boolean isAppointed = space.role() != null && space.role() != SpaceRole.MEMBER;
        return isAppointed ? BigInteger.ZERO : WeightSource.super.requiredWeight(space);
    }

    @Override
    public String thresholdWeightName() {
        return "own and delegated";
    }

    @Override
    public RulesOutcome completeRules(ProposalRow draft, PublishingFacts space) {
        TokenRule token = TokenRule.parse(Objects.requireNonNull(space.token())).orElseThrow();
        JsonNode defaults =
                space.settings().settings().defaultRules() instanceof ObjectNode given
                        ? given.deepCopy().remove(MEMBER_ONLY_RULES)
                        : null;
        return RulesOutcome.complete(
                        draft.wording(), draft.scale().decimals(), defaults, space.scale())
                .then(rules -> withToken(rules, draft.wording(), token))
                .then(rules -> SecretTokenRules.fit(rules, draft, space.leastTotalWeight()));
    }

    @Override
    public int decimals(Rules rules, PublishingFacts space) {
        return Objects.requireNonNull(rules.token()).weightDecimals();
    }

    private static RulesOutcome withToken(Rules complete, Wording wording, TokenRule token) {
        TokenRule copied = complete.token();
        if (copied != null && !isSameContract(copied, token)) {
            return RulesOutcome.wrongToken();
        }
        ObjectNode json = complete.toJson().set(TOKEN, token.toJson());
        if (copied != null || !choosesDelegation(wording)) {
            json.putObject(DELEGATION).put("depth", String.valueOf(token.delegationRule().depth()));
        }
        return switch (Rules.parse(json)) {
            case Parsed.Accepted<Rules>(Rules rules) -> new RulesOutcome.Complete(rules);
            case Parsed.Refused<Rules>(var faults) ->
                    RulesOutcome.unfitForToken(RuleErrors.of(faults));
        };
    }

    private static boolean isSameContract(TokenRule one, TokenRule other) {
        return one.chainId() == other.chainId() && one.contract().equals(other.contract());
    }

    private static boolean choosesDelegation(Wording wording) {
        String chosen = wording.rules();
        return chosen != null && StrictJson.parse(chosen).orElseThrow().has(DELEGATION);
    }
}
