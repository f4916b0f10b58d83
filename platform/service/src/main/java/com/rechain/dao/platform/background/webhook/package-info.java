/**
 * Sends webhooks: signed POST requests to URLs that users have chosen. {@link
 * com.rechain.dao.platform.background.webhook.WebhookUrl} validates the URL when it is entered,
 * {@link com.rechain.dao.platform.background.webhook.AddressGuard} resolves its host and keeps
 * requests out of private networks, and {@link
 * com.rechain.dao.platform.background.webhook.WebhookClient} signs and sends.
 */
@NullMarked
package com.rechain.dao.platform.background.webhook;

import org.jspecify.annotations.NullMarked;
