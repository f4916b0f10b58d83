package com.rechain.dao.tally.secret.trustee;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Proof;
import java.math.BigInteger;

/**
 * Writes and checks a trustee's public key with its proof of knowledge ("pok") of the secret key.
 */
public final class ProvenKey {
    private ProvenKey() {}

    public static ObjectNode of(BigInteger secret) {
        Point key = Point.of(secret);
        return Messages.object()
                .<ObjectNode>set("pok", Proof.sign(secret, context(key)).toJson())
                .put("public_key", key.toString());
    }

    static Point check(JsonNode json) {
        Point key = Messages.point(json.path("public_key"));
        BrokenException.unless(
                Proof.read(json.path("pok")).isSignedBy(key, context(key)),
                "a trustee has not proved to know the secret of a key");
        return key;
    }

    private static String context(Point key) {
        return "pok|" + Election.GROUP + "|" + key + "|";
    }
}
