package com.rechain.dao.tally.secret.group;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.function.Function;

/** A small number under ElGamal encryption. The sum of two is the encryption of their sum. */
public record Ciphertext(Point alpha, Point beta) {
    public static final Ciphertext ZERO = new Ciphertext(Point.ZERO, Point.ZERO);

    public static Ciphertext read(JsonNode json, Function<String, Point> points) {
        return new Ciphertext(
                points.apply(Messages.text(json.path("alpha"))),
                points.apply(Messages.text(json.path("beta"))));
    }

    public Ciphertext plus(Ciphertext other) {
        return new Ciphertext(alpha.plus(other.alpha), beta.plus(other.beta));
    }

    public Ciphertext times(BigInteger weight) {
        return new Ciphertext(alpha.timesPublic(weight), beta.timesPublic(weight));
    }

    public JsonNode toJson() {
        return Messages.object().put("alpha", alpha.toString()).put("beta", beta.toString());
    }

    /** The text form that proofs hash. */
    @Override
    public String toString() {
        return alpha + "," + beta;
    }
}
