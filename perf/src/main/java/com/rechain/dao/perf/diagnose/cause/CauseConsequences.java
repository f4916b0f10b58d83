package com.rechain.dao.perf.diagnose.cause;

import static com.rechain.dao.perf.diagnose.cause.Cause.*;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * Maps each cause to the findings that it explains. For example, a throttled process makes its
 * dependencies look slow too, and a cache without hits causes more statements. The relation has no
 * cycles, so at least one finding always remains.
 */
public final class CauseConsequences {
    private static final Map<Cause, Set<Cause>> EXPLAINED = new EnumMap<>(Cause.class);

    static {
        Set<Cause> overload =
                EnumSet.of(NETWORK_DELAY, POOL_TOO_SMALL, CONSUMERS_BEHIND, MACHINE_FULL);
        put(
                CPU_QUOTA,
                overload,
                INSTANCE_SLOW,
                REDIS_SLOW,
                ROW_LOCK_HOTSPOT,
                CPU_IN_HANDLER,
                REPLICA_BEHIND);
        put(INSTANCE_SLOW, overload, REDIS_SLOW, ROW_LOCK_HOTSPOT);
        put(MEMORY_LEAK, overload, CPU_IN_HANDLER);
        put(ALLOCATION_STORM, overload, CPU_IN_HANDLER, REDIS_SLOW);
        put(CPU_IN_HANDLER, overload, REDIS_SLOW);
        put(MISSING_INDEX, overload, ROW_LOCK_HOTSPOT, REDIS_SLOW);
        put(
                REPLICA_BEHIND,
                EnumSet.of(POOL_TOO_SMALL),
                CACHE_TTL,
                CACHE_OFF,
                CACHE_COLD,
                N_PLUS_ONE);
        put(N_PLUS_ONE, overload, CPU_IN_HANDLER, ALLOCATION_STORM, REDIS_SLOW);
        put(ROW_LOCK_HOTSPOT, EnumSet.of(POOL_TOO_SMALL), CONSUMERS_BEHIND);
        put(REDIS_SLOW, EnumSet.of(CONSUMERS_BEHIND), CACHE_OFF, CACHE_TTL, CACHE_COLD);
        for (Cause cache : EnumSet.of(CACHE_TTL, CACHE_OFF, CACHE_COLD)) {
            put(cache, overload, N_PLUS_ONE, CPU_IN_HANDLER, ALLOCATION_STORM);
        }
        put(MACHINE_FULL, EnumSet.of(NETWORK_DELAY, POOL_TOO_SMALL, CONSUMERS_BEHIND));
    }

    private CauseConsequences() {}

    public static Set<Cause> of(Cause cause) {
        return EXPLAINED.getOrDefault(cause, Set.of());
    }

    private static void put(Cause cause, Set<Cause> overload, Cause... more) {
        Set<Cause> explained = EnumSet.copyOf(overload);
        explained.addAll(Set.of(more));
        EXPLAINED.put(cause, explained);
    }
}
