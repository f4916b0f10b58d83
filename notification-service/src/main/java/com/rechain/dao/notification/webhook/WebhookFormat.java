package com.rechain.dao.notification.webhook;

/** The body that a webhook gets: the event itself, or a message for a chat. */
public enum WebhookFormat {
    JSON,
    DISCORD,
    SLACK;

    /** Whether the target is a chat. Its URL is secret, because anyone with it can post there. */
    public boolean isChat() {
        return this != JSON;
    }
}
