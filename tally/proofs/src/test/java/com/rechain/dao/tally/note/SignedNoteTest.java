package com.rechain.dao.tally.note;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.log.MerkleTree;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SignedNoteTest {
    private static final Checkpoint CHECKPOINT = Checkpoint.of("example.org/log", new MerkleTree());

    private final KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    private final NoteKey key =
            NoteKey.of(
                    "example.org/log", Arrays.copyOfRange(pair.getPublic().getEncoded(), 12, 44));

    SignedNoteTest() throws GeneralSecurityException {}

    @Test
    void aCheckpointIsReadAsItWasWritten() throws GeneralSecurityException {
        SignedNote note = SignedNote.parse(signed().toString()).orElseThrow();

        assertThat(note.toString())
                .startsWith(
                        "example.org/log\n0\n47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=\n\n— example.org/log ");
        assertThat(Checkpoint.in(note)).contains(CHECKPOINT);
        assertThat(note.signatureBy(NoteKey.parse(key.toString()).orElseThrow())).isPresent();
    }

    @Test
    void aSignatureHoldsOnlyForItsTextAndItsKindOfKey() throws GeneralSecurityException {
        SignedNote note = signed();

        assertThat(
                        new SignedNote(note.text().replace("\n0\n", "\n1\n"), note.signatures())
                                .signatureBy(key))
                .isEmpty();
        assertThat(note.signatureBy(key.forCosignatures())).isEmpty();
        assertThat(key.verifies(note.text(), "no Base64")).isFalse();
    }

    @Test
    void aCosignatureCoversItsTime() throws GeneralSecurityException {
        NoteKey witness = key.forCosignatures();
        byte[] signature = sign("cosignature/v1\ntime 1800000000\n" + CHECKPOINT.text());

        assertThat(
                        witness.verifies(
                                CHECKPOINT.text(),
                                witness.encode(
                                        ByteBuffer.allocate(72)
                                                .putLong(1_800_000_000)
                                                .put(signature)
                                                .array())))
                .isTrue();
        assertThat(
                        witness.verifies(
                                CHECKPOINT.text(),
                                witness.encode(
                                        ByteBuffer.allocate(72)
                                                .putLong(1_700_000_000)
                                                .put(signature)
                                                .array())))
                .isFalse();
    }

    @Test
    void aKeyWithAnotherNameHasAnotherId() {
        assertThat(NoteKey.parse("other." + key)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "text\n",
                "text\n\n",
                "text\n\n- name AAAA\n",
                "text\n\n— name AAAA",
                "text\n\n— a name AAAA\n"
            })
    void otherTextsAreNoNotes(String text) {
        assertThat(SignedNote.parse(text)).isEmpty();
    }

    private SignedNote signed() throws GeneralSecurityException {
        return new SignedNote(
                CHECKPOINT.text(),
                List.of(new SignedNote.Line(key.name(), key.encode(sign(CHECKPOINT.text())))));
    }

    private byte[] sign(String text) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(pair.getPrivate());
        signature.update(text.getBytes(UTF_8));
        return signature.sign();
    }
}
