/**
 * The queue of unsent mails. {@link com.rechain.dao.notification.mail.queue.NotificationMails}
 * groups due notifications into mails. {@link com.rechain.dao.notification.mail.queue.MailQueue}
 * also stores the mails that user-service requests, and leases each mail to one instance at a time.
 * {@link com.rechain.dao.notification.mail.queue.MailRateLimit} limits the rate, and pauses the
 * queue while the SMTP server accepts no mail from us.
 */
@NullMarked
package com.rechain.dao.notification.mail.queue;

import org.jspecify.annotations.NullMarked;
