package com.rechain.dao.user.identity.oidc.provider;

import com.rechain.dao.user.identity.oidc.provider.ProviderHttp.Reply;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/** Caches the OpenID Connect provider's discovery document and signing keys. */
@ApplicationScoped
class ProviderDirectory {
    private static final Duration CACHED_FOR = Duration.ofHours(1);

    private final ProviderHttp http;
    private final Clock clock;
    private volatile @Nullable Entry cached;

    ProviderDirectory(ProviderHttp http, Clock clock) {
        this.http = http;
        this.clock = clock;
    }

    private record Entry(ProviderMetadata metadata, List<JsonWebKey> keys, Instant loadedAt) {
        boolean hasKey(@Nullable String id) {
            return id == null || keys.stream().anyMatch(key -> id.equals(key.getKeyId()));
        }
    }

    /** The provider's endpoint URLs, from the cache or freshly loaded. */
    ProviderMetadata metadata(String issuer, TimeBudget budget) throws IOException {
        return current(issuer, budget).metadata();
    }

    /**
     * The keys of the provider. They are loaded again if {@code keyId} is not among them, because
     * the provider may have changed them.
     *
     * @param keyId the id of the key that is needed; null if it has none
     */
    List<JsonWebKey> keys(String issuer, @Nullable String keyId, TimeBudget budget)
            throws IOException {
        Entry known = current(issuer, budget);
        return known.hasKey(keyId) ? known.keys() : load(issuer, budget).keys();
    }

    private Entry current(String issuer, TimeBudget budget) throws IOException {
        Entry known = cached;
        return known != null && clock.instant().isBefore(known.loadedAt().plus(CACHED_FOR))
                ? known
                : load(issuer, budget);
    }

    private Entry load(String issuer, TimeBudget budget) throws IOException {
        URI document =
                URI.create(issuer.replaceAll("/+$", "") + "/.well-known/openid-configuration");
        ProviderMetadata metadata = ProviderMetadata.read(get(document, budget).json(), issuer);
        try {
            List<JsonWebKey> keys =
                    new JsonWebKeySet(get(metadata.keys(), budget).body()).getJsonWebKeys();
            Entry loaded = new Entry(metadata, List.copyOf(keys), clock.instant());
            cached = loaded;
            return loaded;
        } catch (JoseException e) {
            throw new IOException("its keys cannot be read", e);
        }
    }

    private Reply get(URI address, TimeBudget budget) throws IOException {
        return http.send(HttpRequest.newBuilder(address), budget).orFail();
    }
}
