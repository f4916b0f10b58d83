/**
 * Mails about a general meeting. {@link
 * com.rechain.dao.notification.routing.meeting.MeetingEventHandler} stores a mailing, and {@link
 * com.rechain.dao.notification.routing.meeting.MailingScheduler} queues its mails, one page of the
 * register (members and invitees) at a time. Officers can list the people whom the notice has not
 * reached.
 */
@NullMarked
package com.rechain.dao.notification.routing.meeting;

import org.jspecify.annotations.NullMarked;
