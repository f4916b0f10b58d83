/**
 * Requests mails. {@link com.rechain.dao.user.identity.mail.Mails} appends an event with the
 * recipient and the template values in the current transaction. notification-service renders and
 * sends the mail.
 */
@NullMarked
package com.rechain.dao.user.identity.mail;

import org.jspecify.annotations.NullMarked;
