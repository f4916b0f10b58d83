package com.rechain.dao.platform.background.webhook;

/** The result of sending a webhook once. */
public sealed interface WebhookResult {
    /** The status and the beginning of the response, or why there was none. */
    String detail();

    /** The receiver has accepted the webhook. */
    record Done(String detail) implements WebhookResult {}

    /** The attempt failed or its result is unknown. Another one can succeed. */
    record Unsure(String detail) implements WebhookResult {}

    /**
     * The receiver refuses the webhook, or the platform may not send it. Another attempt would fail
     * too.
     */
    record Refused(String detail) implements WebhookResult {}
}
