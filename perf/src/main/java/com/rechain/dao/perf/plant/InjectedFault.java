package com.rechain.dao.perf.plant;

import static com.rechain.dao.services.ServiceName.PROPOSAL_SERVICE;
import static com.rechain.dao.services.ServiceName.VOTING_SERVICE;

import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.fault.CpuQuota;
import com.rechain.dao.perf.fault.DatabaseFaults;
import com.rechain.dao.perf.fault.RestartFaults;
import com.rechain.dao.perf.fault.ServerFaults;
import com.rechain.dao.perf.fault.agent.CodeFault;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** The faults that can be planted, and the cause that the diagnosis must name for each. */
enum InjectedFault {
    DROPPED_INDEX(Cause.MISSING_INDEX),
    ROW_LOCK_HOTSPOT(Cause.ROW_LOCK_HOTSPOT),
    SLOW_REPLICA(Cause.REPLICA_BEHIND),
    CACHE_COLD(Cause.CACHE_COLD),
    REDIS_SLOW(Cause.REDIS_SLOW),
    CPU_QUOTA(Cause.CPU_QUOTA),
    N_PLUS_ONE(Cause.N_PLUS_ONE),
    CPU_BURN(Cause.CPU_IN_HANDLER),
    ALLOCATION_STORM(Cause.ALLOCATION_STORM),
    LEAK(Cause.MEMORY_LEAK),
    ONE_INSTANCE_SLOW(Cause.INSTANCE_SLOW),
    POOL_OF_ONE(Cause.POOL_TOO_SMALL),
    CACHE_OFF(Cause.CACHE_OFF),
    TTL_ZERO(Cause.CACHE_TTL),
    NETWORK_DELAY(Cause.NETWORK_DELAY);

    /** Less than voting-service needs for the workload. */
    private static final double QUOTA_CORES = 0.06;

    private static final int MOST_VOTED = 5;

    private final Cause expected;

    InjectedFault(Cause expected) {
        this.expected = expected;
    }

    Cause expected() {
        return expected;
    }

    /** Injects the fault into warm services. Closing the result removes it. */
    AutoCloseable inject(FaultRun run) throws IOException, SQLException {
        RestartFaults start = run.startFaults();
        return switch (this) {
            case DROPPED_INDEX -> DatabaseFaults.dropIndex(run.ensureHealthy().backing().primary());
            case ROW_LOCK_HOTSPOT ->
                    DatabaseFaults.lockCounters(
                            run.ensureHealthy().backing().primary(),
                            run.proposals().subList(0, MOST_VOTED));
            case SLOW_REPLICA ->
                    DatabaseFaults.delayReplication(run.ensureHealthy().backing().replica());
            case CACHE_COLD -> ServerFaults.emptyCaches(run.ensureHealthy());
            case REDIS_SLOW ->
                    ServerFaults.stutter((ProcessServer) run.ensureHealthy().backing().redis());
            case CPU_QUOTA ->
                    CpuQuota.create(QUOTA_CORES)
                            .addProcess(run.ensureHealthy().pids(VOTING_SERVICE).getFirst());
            case N_PLUS_ONE -> start.injectIntoCode(CodeFault.N_PLUS_ONE, VOTING_SERVICE, 1);
            case CPU_BURN -> start.injectIntoCode(CodeFault.CPU_BURN, PROPOSAL_SERVICE, 1);
            case ALLOCATION_STORM ->
                    start.injectIntoCode(CodeFault.ALLOCATION_STORM, PROPOSAL_SERVICE, 1);
            case LEAK -> start.injectIntoCode(CodeFault.LEAK, PROPOSAL_SERVICE, 1);
            case ONE_INSTANCE_SLOW -> start.injectIntoCode(CodeFault.DELAY, PROPOSAL_SERVICE, 2);
            case POOL_OF_ONE ->
                    start.restartWith(
                            VOTING_SERVICE, Map.of("DAO_DB_POOL", "1", "DAO_DB_REPLICA_POOL", "1"));
            case CACHE_OFF ->
                    start.restartWith(
                            PROPOSAL_SERVICE, Map.of("DAO_PROPOSAL_CACHE_MAXIMUM_BYTES", "1"));
            case TTL_ZERO -> {
                start.restartWith(PROPOSAL_SERVICE, Map.of("DAO_PROPOSAL_CACHE_TTL", "PT0.001S"));
                // Flush the caches: older entries keep their TTL and would hide the fault.
                yield ServerFaults.emptyCaches(start.platform());
            }
            case NETWORK_DELAY -> start.slowNetwork(Duration.ofMillis(8));
        };
    }
}
