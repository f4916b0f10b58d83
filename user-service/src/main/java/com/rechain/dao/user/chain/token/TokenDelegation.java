package com.rechain.dao.user.chain.token;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.tally.rules.TokenRule;
import java.util.Optional;

/** Whether a space counts the delegations that its token's contract stores. */
public enum TokenDelegation {
    NONE,
    TOKEN;

    /** The message for a token that does not support {@link #TOKEN}. */
    public static final String UNSUPPORTED =
            "The contract has no function delegates(address) that returns one address. Delegation that is split among several delegates is not supported.";

    public TokenRule.Delegation toRuleDelegation() {
        return TokenRule.Delegation.valueOf(name());
    }

    /** Whether the rule counts delegations that cannot be read from the token. */
    public static boolean isUnreadable(TokenRule rule, Token token) {
        return rule.delegation() == TokenRule.Delegation.TOKEN && !token.facts().delegates();
    }

    /** Returns a problem for {@code field} if the token does not support this choice. */
    public Optional<Problem> refusal(Token token, String field) {
        return this == TOKEN && !token.facts().delegates()
                ? Optional.of(
                        PlatformProblem.malformed(
                                field, "delegates", UNSUPPORTED + " Choose NONE."))
                : Optional.empty();
    }
}
