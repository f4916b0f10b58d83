package com.rechain.dao.platform.background.webhook;

import java.util.Map;
import java.util.UUID;

/**
 * A webhook to send once.
 *
 * @param headers headers in addition to those of the platform
 * @param key the key of the space, which signs the request
 * @param deliveryId the same for every attempt, so that receivers recognize a repeated one
 * @param body JSON
 */
public record WebhookRequest(
        String url, Map<String, String> headers, String key, UUID deliveryId, String body) {
    public WebhookRequest {
        headers = Map.copyOf(headers);
    }
}
