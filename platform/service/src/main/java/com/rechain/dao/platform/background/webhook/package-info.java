/**
 * Sending webhooks: signed POST requests to addresses that users have chosen. {@link
 * com.rechain.dao.platform.background.webhook.WebhookUrl} checks the address when it is written,
 * {@link com.rechain.dao.platform.background.webhook.AddressGuard} looks its host up and keeps
 * requests out of private networks, and {@link
 * com.rechain.dao.platform.background.webhook.WebhookClient} signs and sends.
 */
@NullMarked
package com.rechain.dao.platform.background.webhook;

import org.jspecify.annotations.NullMarked;
