/**
 * notification-service: tells people what concerns them, in the app and by mail, and sends the
 * webhooks of spaces.
 *
 * <p>The events of the other services arrive in {@link com.rechain.dao.notification.routing.intake}. They
 * keep {@link com.rechain.dao.notification.facts.copy} up to date, and decide who is told. News for
 * one person is stored at once as a notification ({@link
 * com.rechain.dao.notification.news.feed.Notifications}). News for many people, such as the start of a
 * vote, becomes an announcement that is worked through page by page ({@link
 * com.rechain.dao.notification.routing.announcement.Announcer}). A unique key of person and subject makes
 * sure that repeated events and restarts tell each person once.
 *
 * <p>The {@link com.rechain.dao.notification.news.preference preferences} of a person decide when a
 * notification is shown and mailed. {@link com.rechain.dao.notification.mail.sending.MailScheduler}
 * collects what is due into mails and sends them. Admins see who has not voted, and remind them, in
 * {@link com.rechain.dao.notification.routing.reminder}.
 */
@NullMarked
package com.rechain.dao.notification;

import org.jspecify.annotations.NullMarked;
