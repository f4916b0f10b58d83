package com.rechain.dao.notification.webhook;

import java.util.Set;

/** The events that a webhook can subscribe to. Their payloads are in {@code contracts/events}. */
public final class WebhookEvents {
    /** The message that a chat gets when its webhook is saved. It cannot be chosen. */
    public static final String TEST = "webhook.test.v1";

    /** Chats cannot choose this event: one import of members would flood them. */
    static final String MEMBERSHIP = "membership.changed.v1";

    /** All events that can be chosen. */
    public static final Set<String> ALL =
            Set.of(
                    "proposal.signing-opened.v1",
                    "proposal.published.v1",
                    "proposal.started.v1",
                    "proposal.extended.v1",
                    "proposal.canceled.v1",
                    "proposal.concluded.v1",
                    "proposal.queued.v1",
                    "proposal.vetoed.v1",
                    "proposal.executed.v1",
                    "proposal.execution-failed.v1",
                    "proposal.expired.v1",
                    "comment.added.v1",
                    MEMBERSHIP);

    private WebhookEvents() {}
}
