/**
 * The part of a general meeting that is about people: the {@link
 * com.rechain.dao.user.spaces.meeting.register register} for its officers, and the {@link
 * com.rechain.dao.user.spaces.meeting.link links and codes} of its members. proposal-service has
 * the meeting itself.
 */
@NullMarked
package com.rechain.dao.user.spaces.meeting;

import org.jspecify.annotations.NullMarked;
