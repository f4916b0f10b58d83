package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.record.HolderBallot;
import com.rechain.dao.tally.record.RecordedBallot;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A ballot's receipt, and the proxy holder who cast the ballot, if any.
 *
 * @param fields the receipt without the proxy holder
 * @param holderId null for a voter's own ballot
 */
record CastReceipt(ReceiptFields fields, @Nullable UUID holderId) {

    static CastReceipt of(JsonNode receipt) {
        return receipt instanceof ObjectNode all && all.has(HolderBallot.FIELD)
                ? new CastReceipt(
                        ReceiptFields.of(all.deepCopy().without(HolderBallot.FIELD)),
                        Fields.id(all, HolderBallot.FIELD))
                : new CastReceipt(ReceiptFields.of(receipt), null);
    }

    RecordedBallot ballot() {
        return fields.ballot();
    }

    /** The ballot hash that the receipt states. */
    String hash() {
        return fields.hash();
    }

    boolean hasItsHash() {
        return fields.isPlain()
                && (holderId == null || fields.signature() == null)
                && computedHash().equals(hash());
    }

    String computedHash() {
        return holderId == null ? fields.computedHash() : HolderBallot.hash(ballot(), holderId);
    }

    String canonical() {
        return holderId == null
                ? fields.canonical()
                : HolderBallot.receipt(ballot(), hash(), holderId);
    }
}
