/**
 * The webhooks of spaces. The admins of a space choose a URL and the events that are sent to it.
 * {@link com.rechain.dao.notification.webhook.delivery} sends them, and {@link
 * com.rechain.dao.notification.webhook.chat} formats them for Discord and Slack.
 */
@NullMarked
package com.rechain.dao.notification.webhook;

import org.jspecify.annotations.NullMarked;
