/**
 * The stored notifications. {@link com.rechain.dao.notification.news.feed.Notifications} stores one
 * for each person and subject, and the app lists them. A row's {@code mail_at} is when it is due to
 * be put into a mail.
 */
@NullMarked
package com.rechain.dao.notification.news.feed;

import org.jspecify.annotations.NullMarked;
