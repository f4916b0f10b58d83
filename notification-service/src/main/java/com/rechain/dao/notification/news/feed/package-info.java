/**
 * The stored notifications. {@link com.rechain.dao.notification.news.feed.Notifications} stores
 * news once for each person and subject, and the app lists it. {@code mail_at} of a notification is
 * when it is put into a mail.
 */
@NullMarked
package com.rechain.dao.notification.news.feed;

import org.jspecify.annotations.NullMarked;
