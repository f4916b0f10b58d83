package com.rechain.dao.proposal.calendar;

import java.time.Instant;
import java.util.UUID;

/**
 * A vote in a calendar, or the part that a meeting has in common with one.
 *
 * @param version rises with each change, so that calendar apps replace what they have
 */
record CalendarVote(
        UUID id,
        String title,
        Instant startsAt,
        Instant endsAt,
        boolean canceled,
        Instant updatedAt,
        long version) {}
