/**
 * Events between services. {@link com.rechain.dao.platform.background.event.outbox.Outbox} stores
 * an event in the transaction of the change, a relay sends it to Kafka in order, and {@link
 * com.rechain.dao.platform.background.event.EventDispatcher} applies it once at the receiver.
 */
@NullMarked
package com.rechain.dao.platform.background.event;

import org.jspecify.annotations.NullMarked;
