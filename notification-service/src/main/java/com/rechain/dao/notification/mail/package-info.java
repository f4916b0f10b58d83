/**
 * Mail. {@code queue} stores the mails that wait, and {@code sending} claims the due ones. {@code
 * check} drops outdated or unwanted news, {@code compose} builds the content, {@code render} writes
 * the text with {@code phrase} and {@code voteresult}, and {@code smtp} delivers it. {@code
 * unsubscribe} serves the link at the end of a mail. {@code meeting} queues and composes the mails
 * about a general meeting.
 *
 * <p>To add a mail about news, which people can turn off:
 *
 * <ol>
 *   <li>Add a {@link com.rechain.dao.notification.news.preference.NotificationKind}, or a {@code
 *       Variant} of one, and raise it in a handler of {@code routing.intake}.
 *   <li>Say in {@code check.NotificationRules} how long it stays true, and in {@code
 *       render.MailButtons} where it leads.
 *   <li>Write its texts {@code news.<KIND>.*} in each file of {@code resources/phrases}. The app
 *       shows the same news: see {@code web/src/pages/account/notifications}.
 * </ol>
 *
 * <p>A mail that user-service requests, such as a security notice, needs the texts {@code
 * mail.<KIND>.*}; {@link com.rechain.dao.notification.mail.compose.RequestedMailComposer} writes
 * it.
 */
@NullMarked
package com.rechain.dao.notification.mail;

import org.jspecify.annotations.NullMarked;
