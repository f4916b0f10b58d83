/**
 * Unsubscribing from mails by a link in them (RFC 8058). Opening the link shows a page; only its
 * buttons, or a POST by the mail program, change something.
 */
@NullMarked
package com.rechain.dao.notification.mail.unsubscribe;

import org.jspecify.annotations.NullMarked;
