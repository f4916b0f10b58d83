package com.rechain.dao.voting.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.note.SignedReceipt;
import com.rechain.dao.voting.support.LogSettings;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LogSignerTest {
    @Test
    void anotherSecretRotatesBothKeys() {
        LogSigner before = signer(null);
        LogSigner after = signer("a secret of its own");
        SignedReceipt earlier = new SignedReceipt("{}", before.signReceipt("{}"));

        assertThat(earlier.isSignedBy(signer(null).receiptKey())).isTrue();
        assertThat(earlier.isSignedBy(after.receiptKey())).isFalse();
        assertThat(after.checkpointKey("log").toString())
                .isNotEqualTo(before.checkpointKey("log").toString());
    }

    @Test
    void theKeyOfCheckpointsSignsNoReceipts() {
        LogSigner signer = signer(null);

        assertThat(signer.checkpointKey(SignedReceipt.KEY_NAME).toString())
                .isNotEqualTo(signer.receiptKey().toString());
    }

    private static LogSigner signer(String secret) {
        return new LogSigner(
                new LogSettings(Optional.ofNullable(secret), Optional.empty()),
                () -> Optional.of("the internal secret"));
    }
}
