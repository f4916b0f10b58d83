package com.rechain.dao.tally.chain.signature;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.EncryptedChoice;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.rules.TokenRule;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/**
 * The ballot that wallets are asked to sign: a {@link TypedBallot} that also shows the chain, the
 * token and the time of the balances. The platform chooses these, so voters must be able to read
 * them.
 */
public final class TokenBallot {

    private static final Eip712BallotType TYPE =
            new Eip712BallotType(
                    "address voter,string proposal,string title,string choice,string reason,uint32 revision,string chainId,address token,string balancesAt,bytes32 contentHash");

    private final TypedBallot ballot;
    private final TokenRule rule;
    private final Instant startsAt;
    private final List<String> choiceTexts;

    public TokenBallot(TypedBallot ballot, TokenRule rule, Instant startsAt) {
        this(ballot, rule, startsAt, List.of(ballot.choice()));
    }

    private TokenBallot(
            TypedBallot ballot, TokenRule rule, Instant startsAt, List<String> choiceTexts) {
        this.choiceTexts = choiceTexts;
        this.ballot = ballot;
        this.rule = rule;
        this.startsAt = startsAt;
    }

    /**
     * Returns a copy whose {@link #hashes()} also cover the choice written in percentages, if the
     * ballot splits its weight between options.
     *
     * @param choice a valid choice, as it appears in a receipt
     */
    public TokenBallot withShares(SystemName system, JsonNode choice, List<String> options) {
        boolean isSplit =
                (system == SystemName.WEIGHTED || system == SystemName.QUADRATIC)
                        && choice.isObject()
                        && !choice.has(EncryptedChoice.FIELD);
        return isSplit
                ? new TokenBallot(
                        ballot,
                        rule,
                        startsAt,
                        List.of(ChoiceWords.shares(choice, options), ballot.choice()))
                : this;
    }

    /** One hash per accepted text of the choice. The text that the web app uses is first. */
    public Stream<byte[]> hashes() {
        return choiceTexts.stream().map(words -> TYPE.hash(message().put("choice", words)));
    }

    /** The hash of {@link #typedData()}. */
    public byte[] hash() {
        return TYPE.hash(message());
    }

    /** The argument of {@code eth_signTypedData_v4}. */
    public ObjectNode typedData() {
        return TYPE.typedData(message());
    }

    /** The same ballot in the older type, whose signatures are valid too. */
    public TypedBallot withoutToken() {
        return ballot;
    }

    private ObjectNode message() {
        // Block times are whole seconds, so truncating selects the same block.
        Instant balancesAt = rule.readAt(startsAt).truncatedTo(ChronoUnit.SECONDS);
        return ballot.message()
                .put("chainId", Long.toString(rule.chainId()))
                .put("token", rule.contract())
                .put("balancesAt", balancesAt.toString());
    }
}
