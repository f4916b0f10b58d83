package com.rechain.dao.tally.secret.trustee;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Proof;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The trustees' distributed key generation (Pedersen). Given their certificates from round 1, it
 * checks rounds 2 and 3, and assembles the group's public parameters.
 */
public record Ceremony(int threshold, List<Certificate> certificates) {

    public static Ceremony of(int threshold, List<JsonNode> certificates) {
        int size = certificates.size();
        BrokenException.unless(
                1 <= threshold && threshold <= size, "a group needs more trustees than it has");
        return new Ceremony(
                threshold,
                IntStream.range(0, size)
                        .mapToObj(i ->
                                Certificate.check(
                                        certificates.get(i),
                                        new Certificate.Seat(size, threshold, i + 1)))
                        .toList());
    }

    /**
     * Checks what trustee {@code index} sends in the second round. Only their recipients can check
     * the secrets in it.
     */
    public List<Point> checkPolynomial(int index, JsonNode polynomial) {
        Messages.list(polynomial.path("secrets"), certificates.size(), Messages::text);
        return coefficients(index, polynomial.path("coefexps"), polynomial.path("signature"));
    }

    /** Checks what trustee {@code index} sends in the third round. */
    public void checkShare(int index, JsonNode share, List<JsonNode> polynomials) {
        Messages.text(share.path("private_key"));
        key(
                index,
                share.path("public_key"),
                IntStream.range(0, polynomials.size())
                        .mapToObj(i -> checkPolynomial(i + 1, polynomials.get(i)))
                        .toList());
    }

    /** The group's public parameters, as an election publishes them. */
    public JsonNode parameters(List<JsonNode> polynomials, List<JsonNode> shares) {
        ObjectNode json = Messages.object().put("threshold", threshold);
        json.set("certs", Messages.array(certificates, Certificate::toJson));
        json.set(
                "coefexps",
                Messages.array(
                        polynomials, one -> SignedMessage.read(one.path("coefexps")).toJson()));
        json.set(
                "signatures",
                Messages.array(polynomials, one -> Proof.read(one.path("signature")).toJson()));
        return json.set(
                "verification_keys",
                Messages.array(shares, share -> published(share.path("public_key"))));
    }

    /** The coefficients of a trustee's polynomial, each times the base point. */
    List<Point> coefficients(int index, JsonNode signed, JsonNode signature) {
        Point signer = certificates.get(index - 1).verification();
        List<Point> coefficients =
                Messages.list(
                        Messages.parse(SignedMessage.read(signed).requireSignedBy(signer))
                                .path("coefexps"),
                        threshold,
                        Messages::point);
        new SignedMessage(agreement(coefficients), Proof.read(signature)).requireSignedBy(signer);
        return coefficients;
    }

    /** The text that a trustee signs to confirm the members of the group. */
    String agreement(List<Point> coefficients) {
        ObjectNode json =
                Messages.object().set("certs", Messages.array(certificates, Certificate::toJson));
        return "certs_sig|" + json.set("coefexps", Messages.texts(coefficients));
    }

    /** Verifies and returns the public key of a trustee's share. */
    Point key(int index, JsonNode json, List<List<Point>> polynomials) {
        Point key = ProvenKey.check(json);
        new SignedMessage(key.toString(), Proof.read(json.path("signature")))
                .requireSignedBy(certificates.get(index - 1).verification());
        BrokenException.unless(
                key.equals(
                        Point.sum(polynomials.stream().map(one -> valueAt(index, one)).toList())),
                "the share of a trustee does not fit the key of the group");
        return key;
    }

    static Point valueAt(int index, List<Point> coefficients) {
        Point value = Point.ZERO;
        for (Point coefficient : coefficients.reversed()) {
            value = value.timesPublic(BigInteger.valueOf(index)).plus(coefficient);
        }
        return value;
    }

    private static JsonNode published(JsonNode key) {
        ObjectNode json = Messages.object().set("pok", Proof.read(key.path("pok")).toJson());
        return json.put("public_key", Messages.text(key.path("public_key")))
                .set("signature", Proof.read(key.path("signature")).toJson());
    }
}
