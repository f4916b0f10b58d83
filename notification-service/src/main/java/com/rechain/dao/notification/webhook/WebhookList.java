package com.rechain.dao.notification.webhook;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** All webhooks of a space. */
@Schema(name = "WebhookList")
public record WebhookList(List<WebhookView> items) {
    public WebhookList {
        items = List.copyOf(items);
    }
}
