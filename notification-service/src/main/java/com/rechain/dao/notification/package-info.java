/**
 * Notifies people in the app and by mail, and sends the webhooks of spaces. Each package uses only
 * those listed before it:
 *
 * <ol>
 *   <li>{@code facts}: spaces, members and votes, copied or fetched from the other services.
 *   <li>{@code news}: each person's notifications, preferences and daily summary.
 *   <li>{@code mail}: queues, composes and sends mails. Start there for a new mail.
 *   <li>{@code webhook}: sends events to the URLs that admins choose.
 *   <li>{@code routing}: consumes events, and decides who is notified.
 *   <li>{@code upkeep}: personal data, and the age of the last backup.
 * </ol>
 *
 * <p>An event arrives at {@link com.rechain.dao.notification.routing.intake.EventConsumer}. Its
 * handler updates the facts, and passes the news to {@link
 * com.rechain.dao.notification.news.feed.Notifications}. A unique key of person and subject
 * prevents duplicates after repeated events and restarts. {@link
 * com.rechain.dao.notification.mail.sending.MailScheduler} collects due notifications into mails.
 */
@NullMarked
package com.rechain.dao.notification;

import org.jspecify.annotations.NullMarked;
