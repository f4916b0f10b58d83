package com.rechain.dao.tally.secret.trustee;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedTally;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Ciphertext;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Proof;
import com.rechain.dao.tally.secret.group.Scalars;
import java.math.BigInteger;
import java.util.List;

/**
 * One trustee's part of decrypting the totals.
 *
 * @param factors one for each total
 */
public record PartialDecryption(List<Point> factors) {

    /** Its text, with a proof for each total that the key of the trustee was used. */
    public static String make(Election election, EncryptedTally tally, BigInteger secret) {
        String context = context(election, Point.of(secret));
        List<Point> alphas = tally.totals().stream().map(Ciphertext::alpha).toList();
        List<Proof> proofs =
                alphas.stream()
                        .map(alpha -> {
                            BigInteger nonce = Scalars.random();
                            return Proof.answer(
                                    Scalars.hash(
                                            context + Point.of(nonce) + "," + alpha.times(nonce)),
                                    nonce,
                                    secret);
                        })
                        .toList();
        return write(election, alphas.stream().map(alpha -> alpha.times(secret)).toList(), proofs);
    }

    public static PartialDecryption check(
            Election election, EncryptedTally tally, Point key, String text) {
        JsonNode json = Messages.parse(text);
        List<Point> factors = election.flatten(json.path("decryption_factors"), Messages::point);
        List<Proof> proofs = election.flatten(json.path("decryption_proofs"), Proof::read);
        BrokenException.unless(
                write(election, factors, proofs).equals(text),
                "a partial decryption is not in its compact form");
        for (int i = 0; i < factors.size(); i++) {
            Proof proof = proofs.get(i);
            Point second =
                    tally.totals()
                            .get(i)
                            .alpha()
                            .timesPublic(proof.response())
                            .plus(factors.get(i).timesPublic(proof.challenge()));
            BrokenException.unless(
                    Scalars.hash(context(election, key) + proof.commitment(key) + "," + second)
                            .equals(proof.challenge()),
                    "a partial decryption is not that of its trustee for these totals");
        }
        return new PartialDecryption(factors);
    }

    private static String context(Election election, Point key) {
        return "decrypt|" + election.fingerprint() + "|" + key + "|";
    }

    private static String write(Election election, List<Point> factors, List<Proof> proofs) {
        JsonNode texts = election.nest(factors, factor -> TextNode.valueOf(factor.toString()));
        ObjectNode json = Messages.object().set("decryption_factors", texts);
        return json.set("decryption_proofs", election.nest(proofs, Proof::toJson)).toString();
    }
}
