package com.rechain.dao.tally.verify.token;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.signature.TypedBallot;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.CertifiedResult;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.ElectorateCheck;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.RecordCheck;
import com.rechain.dao.tally.verify.check.ShownVote;
import com.rechain.dao.tally.verify.statement.Remark;
import com.rechain.dao.tally.verify.statement.Share;
import com.rechain.dao.tally.verify.statement.Statement;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A vote of ERC-20 token holders. It runs the offline checks, and keeps the archive's claims about
 * the blockchain, which only a node can confirm.
 */
public final class TokenVote {

    final TokenRule rule;
    final CertifiedResult frame;
    final Block block;
    final List<TokenHoldersCheck.Holder> holders;
    final List<SignatureCheck.ContractBallot> contractBallots;

    private final Map<UUID, Signing> signings;

    /** Empty after a discrepancy. */
    Optional<Statement> statement = Optional.empty();

    private TokenVote(
            TokenRule rule,
            CertifiedResult frame,
            Block block,
            List<TokenHoldersCheck.Holder> holders,
            List<SignatureCheck.ContractBallot> contractBallots,
            Map<UUID, Signing> signings) {
        this.signings = signings;
        this.rule = rule;
        this.frame = frame;
        this.block = block;
        this.holders = holders;
        this.contractBallots = contractBallots;
    }

    /**
     * Runs the checks that need no node. Empty for a vote without a token, or if a record is
     * missing, which is already a discrepancy.
     */
    public static Optional<TokenVote> check(
            Archive archive,
            ShownVote vote,
            RecordCheck records,
            ElectorateCheck electorate,
            Findings findings) {
        TokenRule rule = vote.rules().token();
        if (rule == null || !records.isLogged() || records.all(Kind.ELECTORATE).isEmpty()) {
            return Optional.empty();
        }
        findings.progress("Checking the holders and their signatures");
        JsonNode published = records.all(Kind.PUBLISHED).getFirst().fields();
        JsonNode frozen = records.all(Kind.ELECTORATE).getFirst().fields();
        Block block = Fields.ofRecords(() -> block(frozen));
        Instant readAt = rule.readAt(vote.frame().startsAt());
        findings.require(
                !block.time().isAfter(readAt) || block.number() == 0,
                "The block of the electorate is from %s, but the rules take the balances of %s.",
                block.time(),
                readAt);
        findings.require(
                frozen.path("weightDecimals")
                        .asText()
                        .equals(Integer.toString(rule.weightDecimals())),
                "The weights are shown with other decimals than the rules give them.");
        Map<UUID, TokenHoldersCheck.Holder> holders =
                new TokenHoldersCheck(rule, findings).run(archive, electorate.flows());
        SignatureCheck signatures =
                new SignatureCheck(vote, TypedBallot.contentHash(published), holders, findings);
        var contractBallots = signatures.run(archive, block);
        describe(rule, block, findings);
        return Optional.of(
                new TokenVote(
                        rule,
                        vote.frame(),
                        block,
                        List.copyOf(holders.values()),
                        contractBallots,
                        signatures.signings()));
    }

    /** Adds the rows and caveats about wallet signatures and balances to the statement. */
    public void addTo(Statement statement, Archive archive, Findings findings) {
        this.statement = Optional.of(statement);
        statement.addWallets(contractBallotWeights(archive));
        statement.addPlatform(Share.NONE, 0);
        statement.add(
                "Decimals of a weight", rule.weightDecimals() + ". Balances are rounded down.");
        findings.caveat(
                "The weights are the balances of %s, in block %d."
                        .formatted(block.time(), block.number()));
        remarkOlderSignatures();
        if (frame.rules().isSecret()) {
            statement.add(Remark.SIGNED_CODES);
        }
    }

    /**
     * Adds a remark for signatures of the older type. Call it again after contracts are checked.
     */
    void remarkOlderSignatures() {
        if (signings.containsValue(Signing.KEY_WITHOUT_TIME)
                || signings.containsValue(Signing.CONTRACT_WITHOUT_TIME)) {
            statement.ifPresent(found -> found.add(Remark.UNSIGNED_TIME));
        }
    }

    /** The weights of the ballots that contracts have signed. */
    private List<BigInteger> contractBallotWeights(Archive archive) {
        List<BigInteger> weights = new ArrayList<>();
        if (!contractBallots.isEmpty()) {
            archive.eachLine(
                    ArchiveFile.BALLOTS,
                    line -> {
                        JsonNode ballot = Fields.json(line);
                        BigInteger weight = Fields.weight(ballot, "weight");
                        if (ballot.path("receipt").has("signatureBlock") && weight.signum() > 0) {
                            weights.add(weight);
                        }
                    });
        }
        return weights;
    }

    /** The chain's id and the contract, as {@code --token} takes them. */
    public String token() {
        return rule.chainId() + ":" + Address.of(rule.contract()).checksummed();
    }

    private static Block block(JsonNode frozen) {
        return new Block(
                Fields.block(frozen, "blockNumber"),
                Fields.text(frozen, "blockHash"),
                Fields.instant(frozen, "blockTime"));
    }

    /** Prints the token rule, because only the user can tell whether it is the agreed one. */
    private static void describe(TokenRule rule, Block block, Findings findings) {
        findings.note(
                "The balances are those of block %d, from %s. The rules take them %,d s before the start.",
                block.number(), block.time(), rule.leadSeconds());
        findings.note(
                "A holder needs %s tokens. Delegations %s. Excluded: %s.",
                new BigDecimal(rule.minimum().max(BigInteger.ONE), rule.weightDecimals())
                        .stripTrailingZeros()
                        .toPlainString(),
                rule.delegation() == TokenRule.Delegation.TOKEN ? "count" : "do not count",
                rule.excluded().isEmpty() ? "no address" : String.join(", ", rule.excluded()));
    }
}
