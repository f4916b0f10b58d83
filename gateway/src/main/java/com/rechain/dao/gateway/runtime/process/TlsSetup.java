package com.rechain.dao.gateway.runtime.process;

import com.rechain.dao.gateway.runtime.server.HttpConfig;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.SSLOptions;
import java.util.List;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.Config;

/**
 * Configures the public server for TLS, and with it HTTP/2, if a Quarkus TLS configuration is
 * named. TLS sessions resume with encrypted tickets, so the gateway stores nothing per caller.
 */
final class TlsSetup implements Consumer<HttpServerOptions> {
    private final HttpConfig http;
    private final TlsConfigurationRegistry registry;
    private final Config config;

    /**
     * @param config the configuration that {@code registry} was read from
     */
    TlsSetup(HttpConfig http, TlsConfigurationRegistry registry, Config config) {
        this.config = config;
        this.http = http;
        this.registry = registry;
    }

    @Override
    public void accept(HttpServerOptions options) {
        http.tlsConfigurationName().ifPresent(name -> apply(name, options));
    }

    /** Switches {@code options} to TLS; callers choose HTTP/2 or HTTP/1.1 by ALPN. */
    static void offerBothVersions(HttpServerOptions options) {
        options.setSsl(true)
                .setUseAlpn(true)
                .setAlpnVersions(List.of(HttpVersion.HTTP_2, HttpVersion.HTTP_1_1));
    }

    private void apply(String name, HttpServerOptions options) {
        TlsConfiguration tls =
                registry.get(name)
                        .orElseThrow(() ->
                                new IllegalStateException(
                                        "There is no TLS configuration quarkus.tls." + name));
        SSLOptions ssl = tls.getSSLOptions();
        offerBothVersions(options);
        options.setKeyCertOptions(tls.getKeyStoreOptions())
                .setTrustOptions(tls.getTrustStoreOptions())
                .setSslHandshakeTimeout(ssl.getSslHandshakeTimeout())
                .setSslHandshakeTimeoutUnit(ssl.getSslHandshakeTimeoutUnit())
                .setEnabledSecureTransportProtocols(
                        TlsProtocols.of(config, name, ssl.getEnabledSecureTransportProtocols()));
        ssl.getEnabledCipherSuites().forEach(options::addEnabledCipherSuite);
    }
}
