package com.rechain.dao.proposal.proposal.lifecycle.publishing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.content.RuleErrors;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.TokenRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Puts the token of a space into the rules of its proposals. Authors can neither choose nor drop
 * it. A copy of an earlier vote's rules gets the token's present settings.
 */
final class SpaceToken {
    private static final String TOKEN = "token";
    private static final String DELEGATION = "delegation";
    private static final List<String> OF_MEMBERS =
            List.of(DELEGATION, "oneMemberOneVote", "inviteesEligible");

    private SpaceToken() {}

    /** The default rules of a token space, without those that only a vote of members can have. */
    static @Nullable JsonNode usable(@Nullable JsonNode defaults) {
        return defaults instanceof ObjectNode given ? given.deepCopy().remove(OF_MEMBERS) : null;
    }

    /**
     * The {@code complete} rules of a wording with the token.
     *
     * @param token null if the space has none
     */
    static RulesOutcome apply(Rules complete, Wording wording, @Nullable TokenRule token) {
        TokenRule copied = complete.token();
        if (copied != null && (token == null || !isSameContract(copied, token))) {
            return refused(
                    List.of(
                            new FieldError(
                                    "rules.token",
                                    "of-the-space",
                                    "This is not the token of the space. Leave it out.")));
        }
        if (token == null) {
            return new RulesOutcome.Complete(complete);
        }
        ObjectNode json = complete.toJson().set(TOKEN, token.toJson());
        if (copied != null || !choosesDelegation(wording)) {
            json.putObject(DELEGATION).put("depth", String.valueOf(token.delegationRule().depth()));
        }
        return switch (Rules.parse(json)) {
            case Parsed.Accepted<Rules>(Rules rules) -> new RulesOutcome.Complete(rules);
            case Parsed.Refused<Rules>(var faults) -> refused(RuleErrors.of(faults));
        };
    }

    private static boolean isSameContract(TokenRule one, TokenRule other) {
        return one.chainId() == other.chainId() && one.contract().equals(other.contract());
    }

    private static boolean choosesDelegation(Wording wording) {
        String chosen = wording.rules();
        return chosen != null && StrictJson.parse(chosen).orElseThrow().has(DELEGATION);
    }

    private static RulesOutcome refused(List<FieldError> errors) {
        FieldError first = errors.getFirst();
        return new RulesOutcome.Refused(
                ProposalProblem.TOKEN_RULES_UNFIT
                        .with("`" + first.field() + "`: " + first.message())
                        .because(errors));
    }
}
