/**
 * Tells instances what has changed, so that they need not ask for each request.
 *
 * <p>{@link com.rechain.dao.platform.storage.announce.Announcements} keeps one subscription to
 * Redis, and sends a beat through it every second. A beat that comes back proves that all earlier
 * messages have arrived, and renews the {@link com.rechain.dao.platform.lease.AnnouncementLease}.
 * An instance trusts its memory only while it has that lease. The beats of the others tell it for
 * whose acknowledgement an announcement must wait, and for how long at most.
 */
@NullMarked
package com.rechain.dao.platform.storage.announce;

import org.jspecify.annotations.NullMarked;
