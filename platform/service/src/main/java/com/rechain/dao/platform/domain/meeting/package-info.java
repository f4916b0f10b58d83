/**
 * A general meeting as proposal-service returns it, to people and to other services alike. Start at
 * {@link com.rechain.dao.platform.domain.meeting.Meeting}.
 */
@NullMarked
package com.rechain.dao.platform.domain.meeting;

import org.jspecify.annotations.NullMarked;
