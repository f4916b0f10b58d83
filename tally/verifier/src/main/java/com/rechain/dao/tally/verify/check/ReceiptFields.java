package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.record.RecordedBallot;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The fields of a receipt.
 *
 * @param hash the hash that it names
 * @param isPlain whether it has the fields of a receipt and nothing else
 */
record ReceiptFields(RecordedBallot ballot, JsonNode choice, String hash, boolean isPlain) {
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
                    "voterId",
                    "weight");

    /** The hash takes these without escapes. With quotes, a receipt could also be a record. */
    private static final Pattern HEX = Pattern.compile("[0-9a-f]*");

    static ReceiptFields of(JsonNode receipt) {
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
                receipt.path("choice"),
                Fields.text(receipt, "ballotHash"),
                receipt.propertyStream().allMatch(field -> NAMES.contains(field.getKey()))
                        && HEX.matcher(
                                        ballot.nonce()
                                                + ballot.rulesHash()
                                                + Objects.toString(ballot.reasonHash(), ""))
                                .matches());
    }

    boolean hasItsHash() {
        return isPlain && ballot.hash().equals(hash);
    }
}
