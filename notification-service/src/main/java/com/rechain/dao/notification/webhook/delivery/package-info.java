/**
 * Sends events to the webhooks of spaces. {@link
 * com.rechain.dao.notification.webhook.delivery.WebhookDeliveries} stores a delivery for each
 * webhook in the transaction of the event, and {@link
 * com.rechain.dao.notification.webhook.delivery.DeliveryScheduler} sends it. Every attempt is
 * logged, and admins can send a delivery again.
 */
@NullMarked
package com.rechain.dao.notification.webhook.delivery;

import org.jspecify.annotations.NullMarked;
