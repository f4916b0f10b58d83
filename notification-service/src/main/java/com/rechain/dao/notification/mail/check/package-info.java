/**
 * Checks, before every send attempt, that a mail is still valid and wanted. {@link
 * com.rechain.dao.notification.mail.check.NotificationValidity} defines when each kind of
 * notification is valid, and {@link com.rechain.dao.notification.mail.check.InvitationCheck}
 * applies the preferences to invitations. Data is read once for a batch of mails. If a lookup
 * fails, the mails that need it are retried.
 */
@NullMarked
package com.rechain.dao.notification.mail.check;

import org.jspecify.annotations.NullMarked;
