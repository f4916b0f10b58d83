package com.rechain.dao.devstack.caches;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.launch.LaunchException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A client for the cache administration of one instance. */
final class CacheAdminClient {
    private static final String SECRET_HEADER = "Dao-Internal-Secret";
    private static final String PATH = "/q/caches";

    private final String name;
    private final ApiClient client;
    private @Nullable JsonNode listing;

    CacheAdminClient(String name, URI management, String secret) {
        this.name = name;
        client = ApiClient.of(management).with(SECRET_HEADER, secret);
    }

    String name() {
        return name;
    }

    String service() {
        return listing().path("service").asText();
    }

    JsonNode caches() {
        return listing().path("caches");
    }

    boolean hasCache(String cacheName) {
        return caches().valueStream()
                .anyMatch(cache -> cache.path("name").asText().equals(cacheName));
    }

    Reply purge(String cache, @Nullable String tag, @Nullable String key) {
        String query = "";
        if (tag != null) {
            query = "?tag=" + encoded(tag);
        } else if (key != null) {
            query = "?key=" + encoded(key);
        }
        return client.post(PATH + "/" + encoded(cache) + "/purge" + query, "");
    }

    Reply warm(String cache) {
        return client.post(PATH + "/" + encoded(cache) + "/warm", "");
    }

    private JsonNode listing() {
        if (listing == null) {
            listing = read();
        }
        return listing;
    }

    private JsonNode read() {
        try {
            Reply reply = client.get(PATH);
            return switch (reply.status()) {
                case 200 -> reply.json();
                case 401 -> throw new LaunchException(name + " refuses the secret.");
                default ->
                        throw new LaunchException(
                                "%s returned no caches: status %d."
                                        .formatted(name, reply.status()));
            };
        } catch (UncheckedIOException e) {
            throw new LaunchException(name + " does not respond.", e);
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
