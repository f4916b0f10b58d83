package com.rechain.dao.voting.secret.election;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.runtime.production.ProductionCheck.Finding;
import com.rechain.dao.platform.runtime.production.ProductionCheck.Severity;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnSecretsCheckTest {
    @Test
    void aShortSecretStopsTheServiceAndAMissingOneIsAWarning() {
        assertThat(check(Optional.of("x".repeat(23))))
                .map(Finding::severity)
                .contains(Severity.STOP);
        assertThat(check(Optional.empty())).map(Finding::severity).contains(Severity.WARN);
        assertThat(check(Optional.of("x".repeat(24)))).isEmpty();
    }

    private static Optional<Finding> check(Optional<String> secret) {
        return OwnSecretsCheck.check("DAO_PUBLIC_LOG_SECRET", secret, "sign");
    }
}
