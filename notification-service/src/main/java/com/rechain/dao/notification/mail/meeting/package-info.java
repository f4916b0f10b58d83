/**
 * Defines the mails about a general meeting, and tracks the delivery of its notice. {@code
 * routing.meeting} queues them for all members and invitees. They are not notifications, because
 * most of them are sent regardless of the reader's preferences.
 */
@NullMarked
package com.rechain.dao.notification.mail.meeting;

import org.jspecify.annotations.NullMarked;
