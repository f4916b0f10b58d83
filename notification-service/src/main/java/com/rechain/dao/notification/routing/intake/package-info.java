/**
 * Consumes the events of the other services, each once. In one transaction, a handler updates the
 * local data, notifies the affected people, and queues the event for webhooks.
 */
@NullMarked
package com.rechain.dao.notification.routing.intake;

import org.jspecify.annotations.NullMarked;
