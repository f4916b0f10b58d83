/**
 * Notifies instances of changes, so that they can serve requests from memory.
 *
 * <p>{@link com.rechain.dao.platform.storage.announce.Announcements} keeps one subscription to
 * Redis, and publishes a heartbeat every second. Receiving its own heartbeat proves that the
 * subscription works, and renews the {@link com.rechain.dao.platform.lease.AnnouncementLease}. It
 * does not prove that all messages have arrived, so those of a service are numbered, and a lost one
 * ends the lease and empties the caches. An instance trusts its memory only while it holds that
 * lease. The heartbeats of the others show whose acknowledgements an announcement must wait for,
 * and for how long at most.
 */
@NullMarked
package com.rechain.dao.platform.storage.announce;

import org.jspecify.annotations.NullMarked;
