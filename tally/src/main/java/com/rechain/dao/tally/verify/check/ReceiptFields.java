package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.record.RecordedBallot;

/**
 * What a receipt says.
 *
 * @param hash the hash that it names
 */
record ReceiptFields(RecordedBallot ballot, JsonNode choice, String hash) {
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
                ballot, receipt.path("choice"), Fields.text(receipt, "ballotHash"));
    }

    boolean hasItsHash() {
        return ballot.hash().equals(hash);
    }
}
