/**
 * The kinds of mails about a general meeting, and the proof of its notice. {@code routing.meeting}
 * queues these mails for the whole register. They are no notifications, because most of them are
 * sent whatever the preferences are.
 */
@NullMarked
package com.rechain.dao.notification.mail.meeting;

import org.jspecify.annotations.NullMarked;
