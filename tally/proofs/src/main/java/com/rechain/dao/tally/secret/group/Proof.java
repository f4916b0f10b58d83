package com.rechain.dao.tally.secret.group;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;

/**
 * A challenge and response of a zero-knowledge proof. By itself it is a Schnorr signature, which
 * shows that the signer knows a point's private key.
 */
public record Proof(BigInteger challenge, BigInteger response) {

    /**
     * @param context what is hashed before the commitment
     */
    public static Proof sign(BigInteger secret, String context) {
        BigInteger nonce = Scalars.random();
        return answer(Scalars.hash(context + Point.of(nonce)), nonce, secret);
    }

    public static Proof answer(BigInteger challenge, BigInteger nonce, BigInteger secret) {
        return new Proof(challenge, nonce.subtract(secret.multiply(challenge)).mod(Scalars.ORDER));
    }

    public static Proof read(JsonNode json) {
        return new Proof(
                Scalars.parse(Messages.text(json.path("challenge"))),
                Scalars.parse(Messages.text(json.path("response"))));
    }

    public boolean isSignedBy(Point key, String context) {
        return Scalars.hash(context + commitment(key)).equals(challenge);
    }

    /** Recomputes the prover's commitment, assuming that the proof is valid for {@code key}. */
    public Point commitment(Point key) {
        return Point.sumOf(key.term(challenge), Point.BASE.term(response));
    }

    public JsonNode toJson() {
        return Messages.object()
                .put("challenge", challenge.toString())
                .put("response", response.toString());
    }
}
