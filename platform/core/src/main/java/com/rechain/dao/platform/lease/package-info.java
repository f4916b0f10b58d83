/**
 * The lease and the Redis messages that keep the processes' in-memory caches current.
 *
 * <p>Redis Cluster can lose or reorder messages without an error. So a sender numbers the messages
 * on its service's channel, and publishes their count with each heartbeat ({@link
 * com.rechain.dao.platform.lease.SentNumbers}). A receiver passes every message through a {@link
 * com.rechain.dao.platform.lease.ChannelReader}, and its {@link
 * com.rechain.dao.platform.lease.AnnouncementLease} ends if a counted message does not arrive.
 * Changes of memberships have no numbers, because {@link
 * com.rechain.dao.platform.lease.MembershipInvalidator} also reads them from the database every
 * second.
 */
@NullMarked
package com.rechain.dao.platform.lease;

import org.jspecify.annotations.NullMarked;
