package com.rechain.dao.platform.http.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.security.VerificationKeys;
import java.security.PublicKey;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.junit.jupiter.api.Test;

class KeysReadinessTest {
    private boolean loaded;

    private final KeysReadiness readiness =
            new KeysReadiness(
                    new VerificationKeys() {
                        @Override
                        public boolean loaded() {
                            return loaded;
                        }

                        @Override
                        public PublicKey find(String keyId) {
                            throw new AssertionError("readiness must not look up a key");
                        }
                    });

    @Test
    void anInstanceIsReadyOnceItHasKeys() {
        assertThat(readiness.call().getStatus()).isEqualTo(Status.DOWN);

        loaded = true;

        assertThat(readiness.call().getStatus()).isEqualTo(Status.UP);
    }
}
