/**
 * The current members and invitees of a space, for the officers of a meeting and for other
 * services. The check-in desk can make an invitee a member.
 */
@NullMarked
package com.rechain.dao.user.spaces.meeting.register;

import org.jspecify.annotations.NullMarked;
