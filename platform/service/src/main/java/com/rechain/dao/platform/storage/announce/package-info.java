/**
 * Notifies instances of changes, so that they can serve requests from memory.
 *
 * <p>{@link com.rechain.dao.platform.storage.announce.Announcements} keeps one subscription to
 * Redis, and publishes a heartbeat every second. Receiving its own heartbeat proves that all
 * earlier messages have arrived, and renews the {@link
 * com.rechain.dao.platform.lease.AnnouncementLease}. An instance trusts its memory only while it
 * holds that lease. The heartbeats of the others show whose acknowledgements an announcement must
 * wait for, and for how long at most.
 */
@NullMarked
package com.rechain.dao.platform.storage.announce;

import org.jspecify.annotations.NullMarked;
