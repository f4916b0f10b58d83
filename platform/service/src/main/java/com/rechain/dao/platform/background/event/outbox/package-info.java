/**
 * Sends events. They are stored in the outbox table in the transaction of the change; a relay sends
 * them to Kafka in order.
 */
@NullMarked
package com.rechain.dao.platform.background.event.outbox;

import org.jspecify.annotations.NullMarked;
