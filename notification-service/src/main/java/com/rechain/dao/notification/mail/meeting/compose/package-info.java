/** Decides who still gets a queued mail about a meeting, and builds its content. */
@NullMarked
package com.rechain.dao.notification.mail.meeting.compose;

import org.jspecify.annotations.NullMarked;
