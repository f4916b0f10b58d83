package com.rechain.dao.tally.note;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.tally.json.Sha256;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A named Ed25519 public key that verifies signed notes (C2SP), such as log checkpoints. */
public final class NoteKey {
    private static final byte SIGNATURES = 1;
    private static final byte COSIGNATURES = 4;
    private static final int KEY_LENGTH = 32;
    private static final int ID_LENGTH = 4;
    private static final int SIGNATURE_LENGTH = 64;
    private static final byte[] X509_PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");
    private static final Pattern TEXT =
            Pattern.compile("([^+\\s]+)[+][0-9a-f]{8}[+]([A-Za-z0-9+/]{44})");

    private final String name;
    private final byte type;
    private final byte[] key;
    private final byte[] id;

    private NoteKey(String name, byte type, byte[] key) {
        this.name = name;
        this.type = type;
        this.key = key.clone();
        byte[] hash = Sha256.of((name + "\n").getBytes(UTF_8), new byte[] {type}, key);
        id = Arrays.copyOf(hash, ID_LENGTH);
    }

    /** The key of a log, or of receipts. */
    public static NoteKey of(String name, byte[] publicKey) {
        return new NoteKey(name, SIGNATURES, publicKey);
    }

    /** Reads {@code name+id+key}; empty if it has another form, or an id that does not fit. */
    public static Optional<NoteKey> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        byte[] typed = Base64.getDecoder().decode(parts.group(2));
        NoteKey key =
                new NoteKey(parts.group(1), typed[0], Arrays.copyOfRange(typed, 1, typed.length));
        return Optional.of(key)
                .filter(_ -> key.type == SIGNATURES || key.type == COSIGNATURES)
                .filter(_ -> key.toString().equals(text));
    }

    public String name() {
        return name;
    }

    /** The fingerprint covers the key and not its name, so it stays the same after a restore. */
    public Fingerprint fingerprint() {
        return Fingerprint.of(key);
    }

    /** This key with the cosignature type. Some witnesses publish theirs with the log type. */
    public NoteKey forCosignatures() {
        return new NoteKey(name, COSIGNATURES, key);
    }

    /** A signature as it stands in a note: the id of this key, then its bytes, in Base64. */
    public String encode(byte[] signature) {
        return Base64.getEncoder()
                .encodeToString(
                        ByteBuffer.allocate(ID_LENGTH + signature.length)
                                .put(id)
                                .put(signature)
                                .array());
    }

    /** Whether {@code encoded} is a signature of {@code text} by this key. */
    public boolean verifies(String text, String encoded) {
        try {
            byte[] bytes = Base64.getDecoder().decode(encoded);
            int start = ID_LENGTH + (type == COSIGNATURES ? Long.BYTES : 0);
            if (bytes.length != start + SIGNATURE_LENGTH
                    || !Arrays.equals(bytes, 0, ID_LENGTH, id, 0, ID_LENGTH)) {
                return false;
            }
            Signature check = Signature.getInstance("Ed25519");
            check.initVerify(publicKey());
            check.update((header(bytes) + text).getBytes(UTF_8));
            return check.verify(bytes, start, SIGNATURE_LENGTH);
        } catch (IllegalArgumentException | GeneralSecurityException _) {
            return false;
        }
    }

    /** The prefix of the signed text: a cosignature also covers a timestamp. */
    private String header(byte[] signature) {
        return type == COSIGNATURES
                ? "cosignature/v1\ntime "
                        + Long.toUnsignedString(ByteBuffer.wrap(signature).getLong(ID_LENGTH))
                        + "\n"
                : "";
    }

    private PublicKey publicKey() throws GeneralSecurityException {
        byte[] x509 =
                ByteBuffer.allocate(X509_PREFIX.length + KEY_LENGTH)
                        .put(X509_PREFIX)
                        .put(key)
                        .array();
        return KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(x509));
    }

    /** The form in which it is published: {@code name+id+key}. */
    @Override
    public String toString() {
        byte[] typed = ByteBuffer.allocate(1 + KEY_LENGTH).put(type).put(key).array();
        return name
                + "+"
                + HexFormat.of().formatHex(id)
                + "+"
                + Base64.getEncoder().encodeToString(typed);
    }
}
