package com.rechain.dao.user.chain.token;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.shared.web.UserProblem;
import java.math.BigInteger;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The reason why a token is refused, or why finding its holders makes no progress. */
public record TokenProblem(
        @Schema(
                        examples = "does-not-add-up",
                        description =
                                "Refused: does-not-add-up, no-supply, supply-too-large, not-a-contract or not-a-token. Scanning: not-final or nodes-failing")
                String code,
        String detail) {
    private static final int MAX_DETAIL = 500;

    // Leaves room for sums in a DECIMAL(65).
    private static final int MAX_SUPPLY_DIGITS = 60;

    public static final TokenProblem NO_SUPPLY =
            new TokenProblem("no-supply", "The token has a supply of 0. Mint it first.");

    public static final TokenProblem NOT_FINAL =
            new TokenProblem(
                    "not-final",
                    "The token is new. Its holders are read when its first blocks are final.");

    /** Truncates the detail, which may quote a node's response. */
    public TokenProblem {
        detail = TokenRows.truncateLine(detail, MAX_DETAIL);
    }

    public static TokenProblem nodesFailing(String detail) {
        return new TokenProblem("nodes-failing", detail);
    }

    /** Returns a problem if the supply is too large to store balances or weights. */
    public static Optional<TokenProblem> tooLarge(BigInteger supply, int decimals) {
        int maxDigits = Math.min(MAX_SUPPLY_DIGITS, WeightScale.MAX_DIGITS + decimals);
        return supply.toString().length() > maxDigits
                ? Optional.of(
                        new TokenProblem(
                                "supply-too-large",
                                "The supply of the token has more than %d digits."
                                        .formatted(maxDigits)))
                : Optional.empty();
    }

    /** Builds the exception for a request that names the refused token in {@code field}. */
    public ProblemException toException(String field) {
        return new ProblemException(
                UserProblem.TOKEN_REFUSED
                        .with(detail)
                        .and("reason", code)
                        .because(field, code, detail));
    }
}
