package com.rechain.dao.tally.secret.trustee;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Proof;
import java.math.BigInteger;

/** A text with the signature of a trustee. */
record SignedMessage(String message, Proof signature) {

    static SignedMessage of(BigInteger secret, String message) {
        return new SignedMessage(message, Proof.sign(secret, context(message)));
    }

    static SignedMessage read(JsonNode json) {
        return new SignedMessage(
                Messages.text(json.path("message")), Proof.read(json.path("signature")));
    }

    /** Returns the message, or throws unless {@code key} has signed it. */
    String requireSignedBy(Point key) {
        BrokenException.unless(
                signature.isSignedBy(key, context(message)), "the signature of a trustee is false");
        return message;
    }

    JsonNode toJson() {
        return Messages.object().put("message", message).set("signature", signature.toJson());
    }

    private static String context(String message) {
        return "sigmsg|" + message + "|";
    }
}
