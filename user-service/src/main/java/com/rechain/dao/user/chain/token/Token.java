package com.rechain.dao.user.chain.token;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.token.TokenFacts;
import com.rechain.dao.tally.rules.TokenRule;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * An ERC-20 token as it is stored.
 *
 * @param seenBlock the newest block when the token was looked up
 * @param deployment null until a final block has the contract
 * @param scannedBlock the last block whose logs were scanned
 * @param refusal null unless the state is {@code REFUSED}
 * @param askedAt when a user last requested it; unused tokens are deleted a week later
 */
public record Token(
        UUID id,
        long chainId,
        Address contract,
        TokenFacts facts,
        long seenBlock,
        @Nullable Deployment deployment,
        long scannedBlock,
        State state,
        @Nullable TokenProblem refusal,
        Instant askedAt) {

    /**
     * Whether the token is usable. Daily readings of its balances set the state; a vote's reading
     * sets {@code REFUSED} if the balances do not add up.
     */
    @Schema(name = "TokenState")
    public enum State {
        SCANNING,
        READY,
        REFUSED
    }

    /** The first block that has the contract. */
    public record Deployment(long block, Instant time) {}

    /** The number of decimals that weights would have in a space founded now. */
    public int weightDecimals() {
        return TokenRule.weightDecimalsFor(facts.totalSupply(), facts.decimals());
    }
}
