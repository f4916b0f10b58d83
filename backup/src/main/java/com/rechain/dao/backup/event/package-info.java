/**
 * Saves events that one service has sent and another has not applied yet. Kafka is not backed up:
 * {@link com.rechain.dao.backup.event.UnreadEvents} writes these events as rows of the outbox that
 * they came from, so they are sent again after a restore. Consumers skip duplicates.
 */
@NullMarked
package com.rechain.dao.backup.event;

import org.jspecify.annotations.NullMarked;
