package com.rechain.dao.platform.background.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.encoding.Digests;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;

/**
 * The keys that webhooks are signed with. Each space has its own key, derived from the configured
 * secret. So a receiver of one space cannot sign for another.
 */
public final class WebhookKeys {
    private final Optional<String> secret;

    /**
     * @param secret the configured secret; empty turns webhooks off
     */
    public WebhookKeys(Optional<String> secret) {
        this.secret = secret;
    }

    /** The key of {@code spaceId} as text; empty if webhooks are turned off. */
    public Optional<String> of(UUID spaceId) {
        return secret.map(text -> mac(text, "dao-webhook-key:" + spaceId));
    }

    /**
     * The signature of a delivery: the HMAC-SHA256 with {@code key} over the id, the time and the
     * body, separated by dots.
     */
    static String sign(String key, UUID deliveryId, long timestamp, String body) {
        return mac(key, deliveryId + "." + timestamp + "." + body);
    }

    private static String mac(String key, String text) {
        return HexFormat.of()
                .formatHex(Digests.hmacSha256(key.getBytes(UTF_8), text.getBytes(UTF_8)));
    }
}
