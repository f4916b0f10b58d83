package com.rechain.dao.platform.background.webhook;

import java.time.Duration;

/** The result of sending a webhook once. */
public sealed interface WebhookResult {
    /** The status and the beginning of the response, or why there was none. */
    String detail();

    /** The receiver has accepted the webhook. */
    record Done(String detail) implements WebhookResult {}

    /**
     * The attempt failed or its result is unknown. Another one can succeed.
     *
     * @param retryAfter the pause that the receiver asks for; zero if it names none
     */
    record Unsure(String detail, Duration retryAfter) implements WebhookResult {
        public Unsure(String detail) {
            this(detail, Duration.ZERO);
        }
    }

    /**
     * The receiver refuses the webhook, or the platform may not send it. Another attempt would fail
     * too.
     *
     * @param gone whether the receiver says that the URL does not exist: 404 or 410
     */
    record Refused(String detail, boolean gone) implements WebhookResult {
        public Refused(String detail) {
            this(detail, false);
        }
    }
}
