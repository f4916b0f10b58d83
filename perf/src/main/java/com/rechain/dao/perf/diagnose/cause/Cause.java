package com.rechain.dao.perf.diagnose.cause;

import static com.rechain.dao.perf.diagnose.cause.IssueType.APPLICATION;
import static com.rechain.dao.perf.diagnose.cause.IssueType.CACHING;
import static com.rechain.dao.perf.diagnose.cause.IssueType.DATABASE;
import static com.rechain.dao.perf.diagnose.cause.IssueType.INFRASTRUCTURE;

import com.rechain.dao.perf.diagnose.cause.Remedy.Recommendation;
import java.util.List;

/**
 * A cause of slowness, with its type, remedies in order of preference, and an experiment that
 * confirms it.
 */
public enum Cause {
    CPU_QUOTA(
            INFRASTRUCTURE,
            "CPU quota",
            "Remove the quota for one run: throttled time and latency drop.",
            Remedy.VERTICAL_SCALING.to(
                    "raise the CPU limit of the process, or drop it and keep the request"),
            Remedy.HORIZONTAL_SCALING.to("spread the same load over more instances")),
    NETWORK_DELAY(
            INFRASTRUCTURE,
            "network delay",
            "Measure the round trip between the two machines, and run once with both on one.",
            Remedy.LOAD_BALANCING.to("send requests to instances in the same zone"),
            Remedy.HORIZONTAL_SCALING.to("place instances where their callers are")),
    INSTANCE_SLOW(
            INFRASTRUCTURE,
            "one instance slow",
            "Remove the slow instance for one run: the figures return to those of the other"
                    + " instances.",
            Remedy.LOAD_BALANCING.to(
                    "balance by least outstanding requests and skip slow instances"),
            Remedy.VERTICAL_SCALING.to("move the instance to a machine with less other load")),
    REPLICA_BEHIND(
            INFRASTRUCTURE,
            "slow replica",
            "Run once without reads on the replica: if it catches up, it lacks CPU or disk to"
                    + " apply changes; otherwise a delay is configured.",
            Remedy.HORIZONTAL_SCALING.to("add a replica, so that a lagging one can be skipped"),
            Remedy.VERTICAL_SCALING.to(
                    "give the replica the disk and the parallel appliers that the primary's"
                            + " writes need"),
            Remedy.LOAD_BALANCING.to("read from the replicas that have caught up")),
    MEMORY_LEAK(
            APPLICATION,
            "memory leak",
            "Repeat the run for twice as long: the memory left after a collection grows twice as"
                    + " much. A heap dump names the owner.",
            Remedy.MEMORY_OPTIMIZATION.to(
                    "compare two heap dumps to find what keeps the objects, and limit it"),
            Remedy.CODE_PROFILING.to("record old objects with JFR during a soak")),
    ALLOCATION_STORM(
            APPLICATION,
            "allocation storm",
            "Record allocations with JFR for ten seconds: the top class and its stack trace show"
                    + " where.",
            Remedy.MEMORY_OPTIMIZATION.to("reuse or stream what is allocated for each request"),
            Remedy.CODE_PROFILING.to("profile allocations by size, with async-profiler or JFR")),
    CPU_IN_HANDLER(
            APPLICATION,
            "CPU burn in a handler",
            "Record a CPU profile for ten seconds: the widest frame under the handler is the"
                    + " cause.",
            Remedy.CODE_PROFILING.to("profile the service and look at the widest frames"),
            Remedy.ALGORITHM_IMPROVEMENT.to(
                    "do the work once instead of for each request, or in fewer steps")),
    MISSING_INDEX(
            DATABASE,
            "missing index",
            "EXPLAIN the statements that read the named table: one has access type ALL. Add the"
                    + " index and run again.",
            Remedy.ADD_INDEXES.to("add an index that leads with the columns of the condition"),
            Remedy.OPTIMIZE_QUERIES.to("read fewer rows, by key")),
    N_PLUS_ONE(
            DATABASE,
            "N+1 statements",
            "Trace one request: it contains the same statement once for each row of a list.",
            Remedy.OPTIMIZE_QUERIES.to("fetch all rows in one statement, with a join or IN"),
            Remedy.ALGORITHM_IMPROVEMENT.to("batch the lookups of a request")),
    ROW_LOCK_HOTSPOT(
            DATABASE,
            "row-lock hotspot",
            "SHOW ENGINE INNODB STATUS during the run shows the row and the transaction that"
                    + " holds it.",
            Remedy.OPTIMIZE_QUERIES.to(
                    "shorten the transaction that locks the row, and lock the row last"),
            Remedy.ALGORITHM_IMPROVEMENT.to("split the hot row into several rows and sum them")),
    POOL_TOO_SMALL(
            DATABASE,
            "pool too small",
            "Run once with twice the connections: the wait disappears and no other figure gets"
                    + " worse.",
            Remedy.CONNECTION_POOLING.to(
                    "raise the pool size to what Little's law gives: rate times holding time"),
            Remedy.OPTIMIZE_QUERIES.to("hold connections for less time")),
    REDIS_SLOW(
            CACHING,
            "Redis slow",
            "Compare redis-cli --latency with SLOWLOG GET: a slow server shows in both, a slow"
                    + " network only in the first.",
            Remedy.CACHE_DISTRIBUTION.to(
                    "spread the keys over a cluster, so that a slow command blocks fewer of them"),
            Remedy.VERTICAL_SCALING.to(
                    "give Redis a core of its own and avoid commands that visit all keys")),
    CACHE_OFF(
            CACHING,
            "cache off",
            "Watch the size of the cache during reads: it stays at zero.",
            Remedy.CACHE_DISTRIBUTION.to(
                    "enable the in-process cache again, with room for the hot keys"),
            Remedy.CACHE_WARMING.to("load the most-read keys at startup")),
    CACHE_TTL(
            CACHING,
            "TTL too short",
            "Read one key twice, a second apart: the second read loads from the database again.",
            Remedy.CACHE_INVALIDATION.to(
                    "keep entries until an event invalidates them, with the TTL as a backstop"
                            + " only"),
            Remedy.CACHE_WARMING.to("refresh hot entries before they expire")),
    CACHE_COLD(
            CACHING,
            "cache cold",
            "Repeat the run without a restart or flush before it: the loads at the beginning"
                    + " disappear.",
            Remedy.CACHE_WARMING.to(
                    "warm the most-read keys before taking traffic, and after a flush"),
            Remedy.CACHE_DISTRIBUTION.to(
                    "share the second tier, so that a new instance starts warm")),
    CONSUMERS_BEHIND(
            INFRASTRUCTURE,
            "consumers behind",
            "Stop the load: the lag shrinks at the rate that the consumers reach.",
            Remedy.HORIZONTAL_SCALING.to("add instances, up to the number of partitions"),
            Remedy.OPTIMIZE_QUERIES.to("apply events in batches, one transaction each")),
    DISK_BUSY(
            INFRASTRUCTURE,
            "disk busy",
            "Run at half the rate: if the disk was the limit, an fsync takes less time.",
            Remedy.VERTICAL_SCALING.to("use a faster disk, or a separate disk for the logs"),
            Remedy.OPTIMIZE_QUERIES.to("commit in larger batches")),
    MACHINE_FULL(
            INFRASTRUCTURE,
            "processors full",
            "Run at half the rate: if every process uses half the CPU, the load is too high for"
                    + " the machine.",
            Remedy.HORIZONTAL_SCALING.to("add machines behind the gateway"),
            Remedy.VERTICAL_SCALING.to("add processors"));

    private final IssueType type;
    private final String title;
    private final String experiment;
    private final List<Recommendation> recommendations;

    Cause(IssueType type, String title, String experiment, Recommendation... recommendations) {
        this.type = type;
        this.title = title;
        this.experiment = experiment;
        this.recommendations = List.of(recommendations);
    }

    public IssueType type() {
        return type;
    }

    public String title() {
        return title;
    }

    public String experiment() {
        return experiment;
    }

    public List<Recommendation> recommendations() {
        return recommendations;
    }
}
