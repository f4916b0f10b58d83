package com.rechain.dao.voting.token.ballot;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.token.holder.HolderView;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The errors that only token votes have. */
public final class SignatureProblems {
    private SignatureProblems() {}

    public static Problem required() {
        return VotingProblem.SIGNATURE_REQUIRED.with(
                "No sign-in, program token or link can vote in a token space. Sign the response of ballot/typed-data with your wallet, and send voter, revision and signature.");
    }

    public static Problem invalid() {
        return VotingProblem.INVALID_SIGNATURE.with(
                "The signature does not fit this voter, choice, reason and revision. Sign the response of ballot/typed-data unchanged. A contract wallet must accept it on the token's chain.");
    }

    public static Problem unchecked() {
        return VotingProblem.CHAIN_UNAVAILABLE
                .with(
                        "The signature is not that of the voter's key, and no node has told in time whether the voter's contract accepts it. The ballot was not stored. Send it again.")
                .retryAfter(Duration.ofSeconds(3));
    }

    /** The error for a wallet without a vote. Omits balance and reason if they are unknown. */
    public static Problem notListed(HolderView holder) {
        String balance = holder.balance();
        TokenRule.Unlisted reason = holder.reason();
        Problem problem =
                VotingProblem.NOT_ELIGIBLE
                        .with(
                                "At block %d of %s, %s %s. Later transfers do not count."
                                        .formatted(
                                                holder.block().number(),
                                                holder.block().time(),
                                                holder.address(),
                                                words(reason)))
                        .and("block", holder.block());
        return balance == null || reason == null
                ? problem
                : problem.and("balance", balance).and("reason", reason);
    }

    private static String words(TokenRule.@Nullable Unlisted reason) {
        return switch (reason) {
            case null -> "had no weight";
            case NO_BALANCE -> "held no tokens";
            case BELOW_MINIMUM -> "held less than the minimum";
            case EXCLUDED -> "was excluded by the rules";
        };
    }
}
