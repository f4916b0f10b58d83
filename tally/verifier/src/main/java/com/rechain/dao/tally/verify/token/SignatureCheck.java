package com.rechain.dao.tally.verify.token;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.signature.ChoiceWords;
import com.rechain.dao.tally.chain.signature.KeyRecovery;
import com.rechain.dao.tally.chain.signature.Signatures;
import com.rechain.dao.tally.chain.signature.TokenBallot;
import com.rechain.dao.tally.chain.signature.TypedBallot;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.UnicodeText;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.BallotSignature;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.ReceiptFields;
import com.rechain.dao.tally.verify.check.ShownVote;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Verifies the wallet signature on each ballot of a token vote. Ballots of contract wallets are
 * only collected, because checking them needs a blockchain node.
 */
final class SignatureCheck {

    /** Recovering keys takes most of the time, so all cores share a batch. */
    private static final int BATCH = 1_024;

    /** A signed ballot. The signature may be of the current or the older EIP-712 type. */
    record Signed(UUID voterId, Address voter, TokenBallot ballot, byte[] signature) {}

    /** A signature that a contract is said to have accepted at a block. */
    final class ContractBallot {
        private final Signed signed;
        private final long block;

        private ContractBallot(Signed signed, long block) {
            this.signed = signed;
            this.block = block;
        }

        Signed signed() {
            return signed;
        }

        long block() {
            return block;
        }

        /**
         * Asks the contract about each type's hash, and records the match; false if there is none.
         */
        boolean confirm(Predicate<byte[]> accepts) {
            boolean coversTime = signed.ballot().hashes().anyMatch(accepts);
            if (!coversTime && !accepts.test(signed.ballot().withoutToken().hash())) {
                return false;
            }
            signings.put(
                    signed.voterId(),
                    coversTime ? Signing.CONTRACT : Signing.CONTRACT_WITHOUT_TIME);
            return true;
        }
    }

    private final ShownVote vote;
    private final String contentHash;
    private final Map<UUID, TokenHoldersCheck.Holder> holders;
    private final Findings findings;
    private final List<Signed> keyBallots = new ArrayList<>();
    private final List<ContractBallot> contractBallots = new ArrayList<>();
    private final Map<UUID, Signing> signings = new ConcurrentHashMap<>();

    /** Most ballots of a vote have one type, so the type of the last one is tried first. */
    private volatile Signing lastOfKey = Signing.KEY;

    SignatureCheck(
            ShownVote vote,
            String contentHash,
            Map<UUID, TokenHoldersCheck.Holder> holders,
            Findings findings) {
        this.vote = vote;
        this.contentHash = contentHash;
        this.holders = holders;
        this.findings = findings;
    }

    List<ContractBallot> run(Archive archive, Block frozenAt) {
        archive.eachLine(ArchiveFile.BALLOTS, line -> read(Fields.json(line)));
        recoverKeys();
        contractBallots.forEach(ballot ->
                findings.require(
                        ballot.block() >= frozenAt.number(),
                        "The ballot of %s was checked at block %d, before the block of the electorate.",
                        ballot.signed().voter(),
                        ballot.block()));
        if (!contractBallots.isEmpty()) {
            findings.note(
                    "Ballots of contracts, whose signatures only a node can check: %,d.",
                    contractBallots.size());
        }
        return contractBallots;
    }

    /**
     * How each ballot was signed, by voter id; ballots with an invalid key signature are omitted.
     * The view changes when a {@link ChainCheck} confirms the ballots of contracts.
     */
    Map<UUID, Signing> signings() {
        return Collections.unmodifiableMap(signings);
    }

    private void read(JsonNode stored) {
        TokenHoldersCheck.Holder holder = holders.get(Fields.id(stored, "voterId"));
        // A ballot without a holder or a receipt is a discrepancy already.
        if (holder != null && stored.path("receipt").isObject()) {
            check(holder.address(), stored, ReceiptFields.of(stored.path("receipt")));
        }
        if (keyBallots.size() == BATCH) {
            recoverKeys();
        }
    }

    private void check(Address voter, JsonNode stored, ReceiptFields receipt) {
        BallotSignature logged = receipt.signature();
        String text = stored.path("signature").asText();
        if (logged == null
                || !(Signatures.parse(text) instanceof Parsed.Accepted<byte[]>(byte[] signature))) {
            findings.add("The ballot of %s has no signature.", voter);
            return;
        }
        findings.require(
                text.equals(text.toLowerCase(Locale.ROOT)),
                "The signature of %s has capital letters.",
                voter);
        Long block = logged.block();
        findings.require(
                logged.equals(BallotSignature.of(signature, block)),
                "The signature of %s is not the one on the receipt.",
                voter);
        String reason = stored.path("reason").asText("");
        // A lone surrogate would be encoded in UTF-8 as another character.
        findings.require(
                UnicodeText.isWellFormed(reason), "The reason of %s is no valid Unicode.", voter);
        TypedBallot ballot =
                new TypedBallot(
                        voter,
                        vote.id(),
                        vote.title(),
                        ChoiceWords.of(receipt.choice(), vote.frame().choices()),
                        reason,
                        receipt.ballot().revision(),
                        contentHash);
        TokenRule rule = Objects.requireNonNull(vote.rules().token());
        TokenBallot withToken =
                new TokenBallot(ballot, rule, vote.frame().startsAt())
                        .withShares(
                                vote.rules().system(), receipt.choice(), vote.frame().choices());
        Signed signed = new Signed(Fields.id(stored, "voterId"), voter, withToken, signature);
        if (block == null) {
            keyBallots.add(signed);
        } else {
            contractBallots.add(new ContractBallot(signed, block));
            signings.put(signed.voterId(), Signing.CONTRACT_UNCHECKED);
        }
    }

    private void recoverKeys() {
        keyBallots.parallelStream()
                .filter(one -> !confirmKey(one))
                .toList()
                .forEach(forged ->
                        findings.add(
                                "The key of %s has not signed its ballot: it was forged, changed or replayed.",
                                forged.voter()));
        keyBallots.clear();
    }

    private boolean confirmKey(Signed signed) {
        Signing first = lastOfKey;
        Signing second = first == Signing.KEY ? Signing.KEY_WITHOUT_TIME : Signing.KEY;
        for (Signing signing : List.of(first, second)) {
            TokenBallot ballot = signed.ballot();
            Stream<byte[]> hashes =
                    signing.coversTime()
                            ? ballot.hashes()
                            : Stream.of(ballot.withoutToken().hash());
            if (hashes.anyMatch(
                    hash -> KeyRecovery.isSignedBy(signed.voter(), hash, signed.signature()))) {
                signings.put(signed.voterId(), signing);
                lastOfKey = signing;
                return true;
            }
        }
        return false;
    }
}
