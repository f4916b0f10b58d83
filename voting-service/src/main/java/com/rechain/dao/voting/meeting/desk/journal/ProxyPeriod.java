package com.rechain.dao.voting.meeting.desk.journal;

import java.time.Instant;
import java.util.UUID;

/**
 * The period in which {@code holder} represents {@code giver} at a meeting.
 *
 * @param until the first instant without the proxy; {@link Instant#MAX} if it is still in force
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
