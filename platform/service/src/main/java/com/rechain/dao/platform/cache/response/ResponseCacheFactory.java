package com.rechain.dao.platform.cache.response;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.request.Etags;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.UUID;

/** Creates caches of pre-serialised responses, and the responses in them. */
@ApplicationScoped
public class ResponseCacheFactory {
    private final CacheRegistry caches;
    private final Freshness freshness;
    private final ObjectMapper json;
    private final Clock clock;

    ResponseCacheFactory(
            CacheRegistry caches, Freshness freshness, ObjectMapper json, Clock clock) {
        this.caches = caches;
        this.freshness = freshness;
        this.json = json;
        this.clock = clock;
    }

    public <K> ResponseCache<K> create(CacheSpec<K, PreparedResponse> spec) {
        return new ResponseCache<>(caches.create(spec), freshness, clock);
    }

    /** Starts the declaration of a cache of ready responses. */
    public static <K> CacheSpec.Builder<K, PreparedResponse> named(String name, String meaning) {
        return CacheSpec.<K, PreparedResponse>named(name).sharing(meaning, PreparedResponse.CODEC);
    }

    /** {@code view} as JSON. */
    public byte[] write(Object view) {
        return UncheckedJson.bytes(json, view);
    }

    /**
     * The response with {@code view} for all callers, valid until something changes. Its tag is a
     * digest of its bytes.
     */
    public PreparedResponse forEveryone(UUID scope, Object view) {
        byte[] bytes = write(view);
        return PreparedResponse.plain(PreparedResponse.FOREVER, scope, Etags.of(bytes), bytes)
                .compressed();
    }
}
