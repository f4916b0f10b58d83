package com.rechain.dao.user.chain.tracking;

import com.rechain.dao.tally.chain.token.TokenFacts;
import com.rechain.dao.user.chain.BlockView;
import com.rechain.dao.user.chain.Chain;
import com.rechain.dao.user.chain.ChainAddresses;
import com.rechain.dao.user.chain.reading.BalanceReading;
import com.rechain.dao.user.chain.reading.BalanceReadingProgress;
import com.rechain.dao.user.chain.reading.WaitingFor;
import com.rechain.dao.user.chain.token.Token;
import com.rechain.dao.user.chain.token.TokenProblem;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An ERC-20 token, and the progress of finding its holders. */
@Schema(name = "Token")
record TokenView(
        @Schema(examples = "1") long chainId,
        @Schema(examples = "Ethereum") String chainName,
        @Schema(examples = ChainAddresses.EXAMPLE) String contract,
        @Schema(
                        description =
                                "As the contract says, like the symbol. Both can be empty, and prove nothing")
                String name,
        String symbol,
        int decimals,
        @Schema(examples = "1000000000000000000000", description = "In the token's smallest unit")
                String totalSupply,
        @Schema(description = "The decimals of weights in a space that is founded now")
                int weightDecimals,
        @Schema(description = "Whether the contract knows delegation") boolean delegates,
        Token.State state,
        Scan progress,
        @Schema(description = "The addresses with a balance; while scanning, those read so far")
                long holders,
        @Schema(description = "The block of the newest reading") @Nullable BlockView block,
        @Nullable TokenProblem problem) {

    /** The blocks whose logs are scanned. */
    @Schema(name = "TokenProgress", description = "All are 0 before the scan begins")
    record Scan(long fromBlock, long scannedBlock, long finalBlock) {}

    static TokenView of(Chain chain, Token token, @Nullable BalanceReading reading) {
        TokenFacts facts = token.facts();
        BalanceReadingProgress progress = reading == null ? null : reading.progress();
        return new TokenView(
                chain.id(),
                chain.name(),
                token.contract().hex(),
                facts.name(),
                facts.symbol(),
                facts.decimals(),
                facts.totalSupply().toString(),
                token.weightDecimals(),
                facts.delegates(),
                token.state(),
                scan(token.deployment(), progress),
                progress == null ? 0 : progress.holderCount(),
                reading != null && reading.isComplete()
                        ? BlockView.of(reading.result().block())
                        : null,
                reading == null || reading.isComplete() ? token.refusal() : delayCause(reading));
    }

    private static Scan scan(
            Token.@Nullable Deployment deployment, @Nullable BalanceReadingProgress progress) {
        if (deployment == null || progress == null) {
            return new Scan(0, 0, 0);
        }
        long last = Math.max(deployment.block(), progress.block().number());
        return new Scan(
                deployment.block(),
                Math.clamp(progress.scannedBlock(), deployment.block(), last),
                last);
    }

    private static @Nullable TokenProblem delayCause(BalanceReading reading) {
        if (reading.failure() != null) {
            return TokenProblem.nodesFailing(reading.failure());
        }
        return reading.waitingFor() == WaitingFor.FINALITY ? TokenProblem.NOT_FINAL : null;
    }
}
