package com.rechain.dao.gateway.admission.auth;

import com.rechain.dao.gateway.proxy.upstream.UpstreamInstance;
import com.rechain.dao.gateway.proxy.upstream.Upstreams;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.security.session.EndedSessionsClient;
import com.rechain.dao.platform.security.session.EndedSessionsSource;
import com.rechain.dao.platform.security.session.EndedSessionsUpdate;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Polls the ready instances of user-service round-robin for ended sessions and changed memberships.
 * Reports none if no internal secret is configured.
 */
public final class UserServiceSessions implements EndedSessionsSource {
    private static final EndedSessionsUpdate NOTHING_KNOWN =
            new EndedSessionsUpdate(Instant.EPOCH, 0, List.of());

    private final Upstreams upstreams;
    private final Optional<EndedSessionsClient> client;
    private int roundRobinIndex;

    public UserServiceSessions(Upstreams upstreams, AuthConfig config) {
        this.upstreams = upstreams;
        this.client =
                config.internalSecret()
                        .filter(secret -> !secret.isBlank())
                        .map(secret ->
                                new EndedSessionsClient(this::nextInstanceUrl, secret, true));
    }

    @Override
    public EndedSessionsUpdate endedSince(@Nullable Instant since)
            throws IOException, InterruptedException {
        return client.isPresent() && !upstreams.of(Service.USER).instances().isEmpty()
                ? client.get().endedSince(since)
                : NOTHING_KNOWN;
    }

    @Override
    public void close() {
        client.ifPresent(EndedSessionsClient::close);
    }

    private URI nextInstanceUrl() {
        UpstreamInstance instance =
                upstreams.of(Service.USER).roundRobin(roundRobinIndex++).orElseThrow();
        String host = instance.address().host();
        return URI.create(
                "http://%s:%d"
                        .formatted(
                                host.contains(":") ? "[" + host + "]" : host,
                                instance.address().port()));
    }
}
