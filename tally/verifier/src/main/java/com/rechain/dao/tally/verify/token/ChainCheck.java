package com.rechain.dao.tally.verify.token;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.node.Blocks;
import com.rechain.dao.tally.chain.node.NodeException;
import com.rechain.dao.tally.chain.node.Nodes;
import com.rechain.dao.tally.chain.signature.ContractSignatures;
import com.rechain.dao.tally.chain.token.Erc20;
import com.rechain.dao.tally.chain.token.TokenFacts;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.verify.check.Findings;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Compares a vote of token holders with its chain, through nodes of the auditor's choice. */
public final class ChainCheck {

    /** Allows for a platform whose node lags, or whose clock is wrong. */
    private static final Duration LAG = Duration.ofHours(1);

    private final TokenVote vote;
    private final Nodes nodes;
    private final Erc20 token;
    private final Findings findings;
    private final Backoff backoff;

    private ChainCheck(TokenVote vote, Nodes nodes, Findings findings) {
        this.vote = vote;
        this.nodes = nodes;
        this.findings = findings;
        token = new Erc20(nodes, Address.of(vote.rule.contract()));
        backoff =
                new Backoff(length -> {
                    findings.progress("  The node is busy; waiting %d s", length.toSeconds());
                    Thread.sleep(length);
                });
    }

    /**
     * Runs all checks, or throws {@link NodeException} if the nodes cannot settle one.
     *
     * @param scans whether to search the token's transfers for missing holders
     */
    public static void run(TokenVote vote, List<URI> urls, boolean scans, Findings findings)
            throws InterruptedException {
        try (Nodes nodes = new Nodes(vote.rule.chainId(), urls)) {
            new ChainCheck(vote, nodes, findings).run(scans);
        }
    }

    private void run(boolean scans) throws InterruptedException {
        findings.progress("Checking the chain");
        // Without backoff, so that the auditor learns at once of a node that does not work.
        Block latest = Blocks.latest(nodes);
        if (checkBlock() && checkDecimals()) {
            for (SignatureCheck.ContractBallot ballot : vote.contractBallots) {
                checkContract(ballot, latest);
            }
            vote.remarkOlderSignatures();
            new BalanceCheck(vote, nodes, backoff, findings).run(scans);
        }
    }

    private boolean checkBlock() throws InterruptedException {
        Instant time = vote.rule.readAt(vote.frame.startsAt());
        Block actual =
                backoff.call(() -> Blocks.lastFinalAt(nodes, time))
                        .orElseThrow(() ->
                                new NodeException(
                                        "The node has no final block after %s. Either it lags, or the platform has taken a block that is not final."
                                                .formatted(time)));
        return findings.require(
                actual.equals(vote.block),
                "The electorate is of block %d (%s, %s), but the rules give block %d (%s, %s).",
                vote.block.number(),
                vote.block.hash(),
                vote.block.time(),
                actual.number(),
                actual.hash(),
                actual.time());
    }

    private boolean checkDecimals() throws InterruptedException {
        return switch (backoff.call(() -> token.facts(vote.block))) {
            case Parsed.Accepted<TokenFacts>(TokenFacts facts) ->
                    findings.require(
                            facts.decimals() == vote.rule.decimals(),
                            "The rules give the token %d decimals, but it has %d.",
                            vote.rule.decimals(),
                            facts.decimals());
            // A token that is younger than the block has no holders there.
            case Parsed.Refused<TokenFacts>(var faults) ->
                    findings.require(
                            vote.holders.isEmpty(),
                            "The electorate has holders of no token. %s",
                            faults.getFirst().message());
        };
    }

    private void checkContract(SignatureCheck.ContractBallot ballot, Block latest)
            throws InterruptedException {
        SignatureCheck.Signed signed = ballot.signed();
        long number = ballot.block();
        Optional<Block> block = backoff.call(() -> duringVote(number, latest));
        if (findings.require(
                block.isPresent(),
                "The ballot of %s was checked at block %d, which is outside the vote.",
                signed.voter(),
                number)) {
            findings.require(
                    backoff.call(() ->
                            ballot.confirm(hash ->
                                    ContractSignatures.isValid(
                                            nodes,
                                            block.orElseThrow(),
                                            signed.voter(),
                                            hash,
                                            signed.signature()))),
                    "No contract at %s accepts the signature of its ballot at block %d.",
                    signed.voter(),
                    number);
        }
    }

    /**
     * Returns the block if it was the newest at some time during the vote. At other times, a
     * contract wallet may have had other owners.
     */
    private Optional<Block> duringVote(long number, Block latest) {
        Instant from = vote.frame.startsAt().minus(LAG);
        Instant until = vote.frame.endsAt().plus(LAG);
        if (number > latest.number() && latest.time().isAfter(until)) {
            return Optional.empty();
        }
        Block block = Blocks.byNumber(nodes, number);
        boolean isEarly =
                block.time().isBefore(from)
                        && Blocks.byNumber(nodes, number + 1).time().isBefore(from);
        return isEarly || block.time().isAfter(until) ? Optional.empty() : Optional.of(block);
    }
}
