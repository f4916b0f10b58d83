package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.record.BallotSignature;
import com.rechain.dao.tally.record.RecordedBallot;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parsed fields of a ballot's receipt.
 *
 * @param signature null unless a wallet has signed the ballot
 * @param hash the ballot hash that the receipt states
 * @param isPlain whether it has no unknown fields, and its hashes and nonce are hexadecimal
 */
public record ReceiptFields(
        RecordedBallot ballot,
        @Nullable BallotSignature signature,
        JsonNode choice,
        String hash,
        boolean isPlain) {
    private static final Set<String> NAMES =
            Set.of(
                    "ballotHash",
                    "castAt",
                    "choice",
                    "nonce",
                    "proposalId",
                    "reasonHash",
                    "revision",
                    "rulesHash",
                    "signatureBlock",
                    "signatureHash",
                    "voterId",
                    "weight");

    /** These fields are hashed unescaped. With quotes in them, a receipt could pass as a record. */
    private static final Pattern HEX = Pattern.compile("[0-9a-f]*");

    public static ReceiptFields of(JsonNode receipt) {
        if (!receipt.has("choice")
                || !receipt.path("revision").isInt()
                || receipt.path("revision").intValue() < 1) {
            throw new IllegalArgumentException("a receipt needs a choice and a revision");
        }
        RecordedBallot ballot =
                new RecordedBallot(
                        Fields.id(receipt, "proposalId"),
                        Fields.id(receipt, "voterId"),
                        receipt.path("revision").intValue(),
                        CanonicalJson.text(receipt.path("choice")),
                        receipt.path("reasonHash").textValue(),
                        Fields.weight(receipt, "weight"),
                        Fields.text(receipt, "rulesHash"),
                        Fields.text(receipt, "nonce"),
                        Fields.instant(receipt, "castAt"));
        return new ReceiptFields(
                ballot,
                signature(receipt),
                receipt.path("choice"),
                Fields.text(receipt, "ballotHash"),
                receipt.propertyStream().allMatch(field -> NAMES.contains(field.getKey()))
                        && HEX.matcher(
                                        ballot.nonce()
                                                + ballot.rulesHash()
                                                + receipt.path("signatureHash").asText()
                                                + Objects.toString(ballot.reasonHash(), ""))
                                .matches());
    }

    boolean hasItsHash() {
        return isPlain && computedHash().equals(hash);
    }

    String computedHash() {
        return ballot.hash(signature);
    }

    String canonical() {
        return ballot.receipt(hash, signature);
    }

    private static @Nullable BallotSignature signature(JsonNode receipt) {
        Long block = receipt.has("signatureBlock") ? Fields.block(receipt, "signatureBlock") : null;
        return block != null || receipt.has("signatureHash")
                ? new BallotSignature(Fields.text(receipt, "signatureHash"), block)
                : null;
    }
}
