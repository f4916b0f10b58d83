package com.rechain.dao.gateway.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;

class TlsProtocolsTest {
    private static final Set<String> ONLY_13 = Set.of("TLSv1.3");

    @Test
    void areBothUnlessConfigured() {
        Config config =
                new SmallRyeConfigBuilder()
                        .withDefaultValue("quarkus.tls.public.protocols", "TLSv1.3")
                        .build();

        assertThat(TlsProtocols.of(config, "public", ONLY_13))
                .containsExactlyInAnyOrder("TLSv1.2", "TLSv1.3");
    }

    @Test
    void areTheConfiguredOnes() {
        assertThat(TlsProtocols.of(chosen("quarkus.tls.public.protocols"), "public", ONLY_13))
                .isEqualTo(ONLY_13);
        assertThat(
                        TlsProtocols.of(
                                chosen("quarkus.tls.\"public.server\".protocols"),
                                "public.server",
                                ONLY_13))
                .isEqualTo(ONLY_13);
    }

    private static Config chosen(String key) {
        return new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(Map.of(key, "TLSv1.3"), "file", 250))
                .build();
    }
}
