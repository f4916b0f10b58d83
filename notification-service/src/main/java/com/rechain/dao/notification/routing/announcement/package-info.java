/**
 * Notifications for many people: the start of a vote, a reminder, a result. {@link
 * com.rechain.dao.notification.routing.announcement.Announcements} stores the pending ones. In each
 * instance, {@link com.rechain.dao.notification.routing.announcement.Announcer} leases one
 * announcement at a time and notifies its recipients page by page. The position is stored with each
 * page, so another instance can continue after a crash.
 */
@NullMarked
package com.rechain.dao.notification.routing.announcement;

import org.jspecify.annotations.NullMarked;
