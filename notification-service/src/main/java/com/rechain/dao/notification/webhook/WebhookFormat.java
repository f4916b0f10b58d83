package com.rechain.dao.notification.webhook;

/** The body that a webhook gets: the event itself, or a message for a chat. */
public enum WebhookFormat {
    JSON,
    DISCORD,
    SLACK;

    /** Whether people read the messages. Anyone who knows the address of a chat can post there. */
    public boolean isChat() {
        return this != JSON;
    }
}
