/** Reading meetings. All attendees request the same meeting at once, so it is cached. */
@NullMarked
package com.rechain.dao.proposal.meeting.reading;

import org.jspecify.annotations.NullMarked;
