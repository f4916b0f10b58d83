/**
 * Loads the data for each kind of queued mail, and builds its content. {@code MailComposer} is the
 * entry point. A mail is composed just before it is sent, so its content is up to date.
 */
@NullMarked
package com.rechain.dao.notification.mail.compose;

import org.jspecify.annotations.NullMarked;
