package com.rechain.dao.proposal.calendar;

import java.time.Instant;
import java.util.UUID;

/**
 * A calendar entry for a vote. Meetings use it for their common fields too.
 *
 * @param version increases with each change, so that calendar apps replace their copy
 */
record CalendarEvent(
        UUID id,
        String title,
        Instant startsAt,
        Instant endsAt,
        boolean canceled,
        Instant updatedAt,
        long version) {}
