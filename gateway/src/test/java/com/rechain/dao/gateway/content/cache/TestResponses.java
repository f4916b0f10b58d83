package com.rechain.dao.gateway.content.cache;

import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;

/** Stored responses for tests. */
final class TestResponses {
    private TestResponses() {}

    static CachedResponse.Content content(String body, String... tags) {
        MultiMap headers =
                MultiMap.caseInsensitiveMultiMap()
                        .add("Cache-Control", "public, s-maxage=1")
                        .add("Cache-Tag", String.join(",", tags));
        return PreparedResponses.prepare(200, headers, Buffer.buffer(body));
    }

    static CachedResponse stored(long purgesBefore, String... tags) {
        return new CachedResponse(
                content("x", tags), new ResponseLifetime(0, 1_000, 1_000, 1_000), 0, purgesBefore);
    }
}
