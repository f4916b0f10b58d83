/**
 * The members and invitees of a space as they are now, for the officers of a meeting and for other
 * services. The desk can make an invitee a member.
 */
@NullMarked
package com.rechain.dao.user.spaces.meeting.register;

import org.jspecify.annotations.NullMarked;
