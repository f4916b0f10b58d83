package com.rechain.dao.voting.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.encoding.Digests;
import com.rechain.dao.platform.runtime.InternalConfig;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.tally.note.SignedReceipt;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Signs ballot receipts and the public log's checkpoints. The keys are derived from a configured
 * secret, so all instances share them, and they are in no database or backup.
 */
@Startup
@ApplicationScoped
public class LogSigner {
    private final Ed25519PrivateKeyParameters receipts;
    private final Ed25519PrivateKeyParameters checkpoints;
    private final byte[] hashKey;
    private final NoteKey receiptKey;
    private final String fingerprint;

    LogSigner(PublicLogConfig config, InternalConfig internal) {
        String secret = config.secret().or(internal::secret).orElse("");
        receipts = derive("dao-receipts", secret);
        checkpoints = derive("dao-checkpoints", secret);
        hashKey = derive("dao-keyed-hashes", secret).getEncoded();
        receiptKey = NoteKey.of(SignedReceipt.KEY_NAME, receipts.generatePublicKey().getEncoded());
        fingerprint = Fingerprint.of(checkpoints.generatePublicKey().getEncoded()).toString();
    }

    /** The fingerprint of the checkpoint key. */
    public String fingerprint() {
        return fingerprint;
    }

    public NoteKey receiptKey() {
        return receiptKey;
    }

    /** The checkpoint key, whose name is the log's origin. */
    public NoteKey checkpointKey(String origin) {
        return NoteKey.of(origin, checkpoints.generatePublicKey().getEncoded());
    }

    /** The signature of a receipt. It is the same each time, until the key is rotated. */
    public String signReceipt(String receipt) {
        return receiptKey.encode(sign(receipts, SignedReceipt.signedText(receipt)));
    }

    public SignedNote sign(Checkpoint checkpoint) {
        String signature =
                checkpointKey(checkpoint.origin()).encode(sign(checkpoints, checkpoint.text()));
        return new SignedNote(
                checkpoint.text(), List.of(new SignedNote.Line(checkpoint.origin(), signature)));
    }

    /** An HMAC for the log, so that readers cannot guess the text. It changes with the secret. */
    public String keyedHash(String text) {
        return HexFormat.of().formatHex(Digests.hmacSha256(hashKey, text.getBytes(UTF_8)));
    }

    /** Uses Bouncy Castle, because the JDK's Ed25519 takes twenty times as long. */
    private static byte[] sign(Ed25519PrivateKeyParameters key, String text) {
        byte[] message = text.getBytes(UTF_8);
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        key.sign(Ed25519.Algorithm.Ed25519, null, message, 0, message.length, signature, 0);
        return signature;
    }

    private static Ed25519PrivateKeyParameters derive(String purpose, String secret) {
        return new Ed25519PrivateKeyParameters(
                Sha256.of((purpose + "\n" + secret).getBytes(UTF_8)));
    }
}
