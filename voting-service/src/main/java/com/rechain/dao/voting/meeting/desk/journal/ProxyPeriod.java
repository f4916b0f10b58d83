package com.rechain.dao.voting.meeting.desk.journal;

import java.time.Instant;
import java.util.UUID;

/**
 * The time for which a member has given a proxy to one holder.
 *
 * @param until the first instant without it; {@link Instant#MAX} if it still holds
 */
record ProxyPeriod(UUID giver, UUID holder, Instant from, Instant until) {

    boolean includes(Instant instant) {
        return !instant.isBefore(from) && instant.isBefore(until);
    }

    boolean overlaps(ProxyPeriod other) {
        return includes(other.from) || other.includes(from);
    }

    boolean covers(ProxyPeriod other) {
        return holder.equals(other.holder) && includes(other.from) && !other.until.isAfter(until);
    }
}
