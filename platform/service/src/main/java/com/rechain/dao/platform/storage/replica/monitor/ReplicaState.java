package com.rechain.dao.platform.storage.replica.monitor;

import com.rechain.dao.platform.time.Micros;
import java.time.Instant;

/**
 * The state of the replica at the last check.
 *
 * @param reachable whether it answered the last check
 * @param beatMicros the newest heartbeat on the replica; it has applied every commit before that
 *     instant
 * @param lagMicros how far this is behind the newest known heartbeat on the primary
 */
public record ReplicaState(boolean reachable, long beatMicros, long lagMicros) {
    static final ReplicaState UNKNOWN = new ReplicaState(false, 0, 0);

    /** Whether a read that must include everything up to {@code freshness} may use the replica. */
    public boolean serves(long freshness, long maxLagMicros) {
        return reachable && lagMicros <= maxLagMicros && beatMicros > freshness;
    }

    /** Whether the replica has applied every commit before {@code instant}. */
    public boolean hasAppliedUpTo(Instant instant) {
        return beatMicros > Micros.of(instant);
    }

    ReplicaState unreachable() {
        return new ReplicaState(false, beatMicros, lagMicros);
    }
}
