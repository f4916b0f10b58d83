package com.rechain.dao.user.chain.token;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.tally.rules.TokenRule;
import java.util.Optional;

/** Whether a space counts the delegations that its token's contract stores. */
public enum TokenDelegation {
    NONE,
    TOKEN;

    public TokenRule.Delegation inRule() {
        return TokenRule.Delegation.valueOf(name());
    }

    /** The problem if the token does not allow this choice in {@code field}. */
    public Optional<Problem> refusal(Token token, String field) {
        return this == TOKEN && !token.facts().delegates()
                ? Optional.of(
                        PlatformProblem.malformed(
                                new FieldError(
                                        field,
                                        "delegates",
                                        "The contract has no function delegates(address). Choose NONE.")))
                : Optional.empty();
    }
}
