package com.rechain.dao.tally.secret.trustee;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.secret.group.Base58;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Ciphertext;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Scalars;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** A trustee's 22-character secret, and the key generation messages derived from it. */
public record TrusteeSeed(String text) {

    public static TrusteeSeed random() {
        return new TrusteeSeed(Base58.of(Scalars.random()));
    }

    public JsonNode certificate(Certificate.Seat seat) {
        ObjectNode keys = Messages.object().set("context", seat.toJson());
        return sign(keys.put("verification", Point.of(signingKey()).toString())
                        .put("encryption", Point.of(decryptionKey()).toString())
                        .toString())
                .toJson();
    }

    /**
     * The second round: a secret polynomial, and its value for each trustee, which only that one
     * can read.
     */
    public JsonNode polynomial(Ceremony ceremony) {
        List<BigInteger> coefficients =
                Stream.generate(Scalars::random).limit(ceremony.threshold()).toList();
        List<Point> published = coefficients.stream().map(Point::of).toList();
        List<String> secrets = new ArrayList<>();
        for (int i = 0; i < ceremony.certificates().size(); i++) {
            JsonNode secret =
                    Messages.object().put("secret", valueAt(i + 1, coefficients).toString());
            secrets.add(signAndEncrypt(ceremony.certificates().get(i).encryption(), secret));
        }
        JsonNode own = Messages.object().set("polynomial", Messages.texts(coefficients));
        ObjectNode json =
                Messages.object().put("polynomial", signAndEncrypt(Point.of(decryptionKey()), own));
        json.set("secrets", Messages.texts(secrets));
        json.set(
                "coefexps",
                sign(Messages.object().set("coefexps", Messages.texts(published)).toString())
                        .toJson());
        return json.set("signature", sign(ceremony.agreement(published)).signature().toJson());
    }

    /**
     * The third round: the share is the sum of the values received. The server keeps it, encrypted.
     */
    public JsonNode share(Ceremony ceremony, int index, List<JsonNode> polynomials) {
        return share(ceremony, index, polynomials, Messages.object());
    }

    /** Round 3, also storing the log key's fingerprint, signed and encrypted, with the share. */
    public JsonNode share(
            Ceremony ceremony, int index, List<JsonNode> polynomials, Fingerprint logKey) {
        return share(
                ceremony, index, polynomials, Messages.object().put("log_key", logKey.digits()));
    }

    private JsonNode share(
            Ceremony ceremony, int index, List<JsonNode> polynomials, ObjectNode kept) {
        BigInteger share = BigInteger.ZERO;
        for (int i = 0; i < polynomials.size(); i++) {
            List<Point> coefficients = ceremony.checkPolynomial(i + 1, polynomials.get(i));
            BigInteger value =
                    decryptAndVerify(
                            ceremony.certificates().get(i).verification(),
                            polynomials.get(i).path("secrets").path(index - 1).asText(),
                            "secret");
            BrokenException.unless(
                    Point.of(value).equals(Ceremony.valueAt(index, coefficients)),
                    "a trustee has sent a wrong secret");
            share = share.add(value).mod(Scalars.ORDER);
        }
        ObjectNode key =
                ProvenKey.of(share)
                        .set("signature", sign(Point.of(share).toString()).signature().toJson());
        return Messages.object()
                .put(
                        "private_key",
                        signAndEncrypt(
                                Point.of(decryptionKey()),
                                kept.put("decryption_key", share.toString())))
                .set("public_key", key);
    }

    /** Decrypts the trustee's secret share from the {@code private_key} of round 3. */
    public BigInteger open(String privateKey) {
        return decryptAndVerify(Point.of(signingKey()), privateKey, "decryption_key");
    }

    /** The key that the log had during the ceremony; empty for a share that was made without it. */
    public Optional<Fingerprint> logKey(String privateKey) {
        return Fingerprint.parse(
                decryptAndVerify(Point.of(signingKey()), privateKey).path("log_key").asText());
    }

    /** Whether one of the certificates of a group is that of this seed. */
    public boolean isIn(SpaceTrustees group) {
        return group.certificates().stream()
                .map(Certificate::verification)
                .anyMatch(Point.of(signingKey())::equals);
    }

    @Override
    public String toString() {
        return "a trustee's seed";
    }

    private String signAndEncrypt(Point recipient, JsonNode message) {
        String signed =
                sign(Messages.object()
                                .put("recipient", recipient.toString())
                                .put("message", message.toString())
                                .toString())
                        .toJson()
                        .toString();
        BigInteger random = Scalars.random();
        Point alpha = Point.of(random);
        Point key = Point.of(Scalars.random());
        byte[] data = aes(Cipher.ENCRYPT_MODE, key, alpha, signed.getBytes(UTF_8));
        return Messages.object()
                .put("algorithm", "AES-GCM")
                .put("alpha", alpha.toString())
                .put("beta", recipient.times(random).plus(key).toString())
                .put("data", HexFormat.of().formatHex(data))
                .toString();
    }

    private BigInteger decryptAndVerify(Point sender, String encrypted, String field) {
        return Scalars.parse(Messages.text(decryptAndVerify(sender, encrypted).path(field)));
    }

    private JsonNode decryptAndVerify(Point sender, String encrypted) {
        JsonNode json = Messages.parse(encrypted);
        Ciphertext key = Ciphertext.read(json, Point::parse);
        byte[] plain =
                aes(
                        Cipher.DECRYPT_MODE,
                        key.beta().minus(key.alpha().times(decryptionKey())),
                        key.alpha(),
                        HexFormat.of().parseHex(Messages.text(json.path("data"))));
        JsonNode sent =
                Messages.parse(
                        SignedMessage.read(Messages.parse(new String(plain, UTF_8)))
                                .requireSignedBy(sender));
        BrokenException.unless(
                sent.path("recipient").asText().equals(Point.of(decryptionKey()).toString()),
                "a message is for another trustee");
        return Messages.parse(Messages.text(sent.path("message")));
    }

    private static byte[] aes(int mode, Point key, Point alpha, byte[] input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode,
                    new SecretKeySpec(Sha256.of(("key|" + key).getBytes(UTF_8)), "AES"),
                    new GCMParameterSpec(128, Sha256.of(("iv|" + alpha).getBytes(UTF_8))));
            return cipher.doFinal(input);
        } catch (GeneralSecurityException _) {
            throw new BrokenException("the code does not open this trustee's messages");
        }
    }

    private static BigInteger valueAt(int index, List<BigInteger> coefficients) {
        BigInteger value = BigInteger.ZERO;
        for (BigInteger coefficient : coefficients.reversed()) {
            value = value.multiply(BigInteger.valueOf(index)).add(coefficient);
        }
        return value.mod(Scalars.ORDER);
    }

    private SignedMessage sign(String message) {
        return SignedMessage.of(signingKey(), message);
    }

    private BigInteger signingKey() {
        return Scalars.hash("sk|" + text);
    }

    private BigInteger decryptionKey() {
        return Scalars.hash("dk|" + text);
    }
}
