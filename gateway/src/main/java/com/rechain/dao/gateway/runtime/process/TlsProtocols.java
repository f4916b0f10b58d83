package com.rechain.dao.gateway.runtime.process;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;

/**
 * The TLS versions of the public server: the configured ones, or by default 1.3 and 1.2. The
 * default of Quarkus has only 1.3, which older browsers and clients do not support.
 */
final class TlsProtocols {
    private static final Set<String> DEFAULT = Set.of("TLSv1.3", "TLSv1.2");

    private TlsProtocols() {}

    /**
     * @param name of the Quarkus TLS configuration
     * @param configured the versions that Quarkus read from it, or its default
     */
    static Set<String> of(Config config, String name, Collection<String> configured) {
        boolean explicit =
                Stream.of("quarkus.tls.%s.protocols", "quarkus.tls.\"%s\".protocols")
                        .map(key -> config.getConfigValue(key.formatted(name)))
                        .anyMatch(TlsProtocols::isConfigured);
        return explicit ? Set.copyOf(configured) : DEFAULT;
    }

    /** Defaults come from sources with a negative ordinal. */
    private static boolean isConfigured(ConfigValue value) {
        return value.getValue() != null && value.getSourceOrdinal() > 0;
    }
}
