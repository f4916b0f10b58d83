package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.perf.cli.CommandLineNames;
import com.rechain.dao.perf.fault.DatabaseFaults;
import com.rechain.dao.perf.fault.ServerFaults;
import com.rechain.dao.perf.fault.SmallDisk;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.services.ServiceName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The faults of {@code ./dao chaos}, which docs/chaos.md describes. */
enum Fault {
    PRIMARY_KILLED("F1", 30),
    REPLICA_LAGGING("F3", 10),
    REPLICA_KILLED("F4", 20),
    REDIS_KILLED("F5", 10),
    KAFKA_KILLED("F7", 60),
    VOTING_KILLED("F9", 90),
    PRIMARY_UNREACHABLE("F12", 30),
    TWO_SEQUENCERS("SEQUENCERS", 20),
    DISK_FULL("F14", 40),
    EVENTS_REPEATED("F8", 120),
    /** Must run last, because it leaves the platform without a replica. */
    PRIMARY_LOST("F2", 30);

    /** The name in release 0.3, which is still accepted. */
    private final String alias;

    private final int recoverySeconds;

    Fault(String alias, int patienceSeconds) {
        this.alias = alias;
        this.recoverySeconds = patienceSeconds;
    }

    /** Finds a fault by its name or its alias. */
    static Fault named(String name) {
        return Stream.of(values())
                .filter(fault -> fault.alias.equals(name))
                .findFirst()
                .orElseGet(() ->
                        CommandLineNames.find(
                                "<fault>", name, List.of(values()), CommandLineNames::of));
    }

    @Override
    public String toString() {
        return CommandLineNames.of(this);
    }

    /** How long the vote stays open after the fault, to allow for restarts on a slow machine. */
    Duration recoveryAllowance() {
        return Duration.ofSeconds(recoverySeconds);
    }

    /** Sets up what the fault needs before people vote. Closing the result undoes it. */
    AutoCloseable prepare(ChaosTestbed testbed) throws Exception {
        if (this == PRIMARY_LOST) {
            DatabaseFaults.replicateSemiSynchronously(
                    testbed.primary(), testbed.platform().backing().replica());
        }
        return this == DISK_FULL
                ? SmallDisk.mount(testbed.primary().server(), testbed.primaryData())
                : () -> {};
    }

    /** Injects the fault for {@code length}, and returns when all servers answer again. */
    void inject(ChaosTestbed testbed, Duration length, SplittableRandom random) throws Exception {
        BackingServices backing = testbed.platform().backing();
        BackingServer primary = testbed.primary().server();
        switch (this) {
            case PRIMARY_KILLED -> undoAfter(length, ServerFaults.kill(primary));
            case REPLICA_LAGGING ->
                    undoAfter(length, DatabaseFaults.stopReplication(backing.replica()));
            case REPLICA_KILLED -> undoAfter(length, ServerFaults.kill(backing.replica().server()));
            case REDIS_KILLED -> hangAndKill(backing.redis(), length);
            case KAFKA_KILLED -> undoAfter(length, ServerFaults.kill(backing.kafka()));
            case VOTING_KILLED ->
                    undoAfter(length, ServerFaults.kill(testbed.votingService(random.nextInt(2))));
            case PRIMARY_UNREACHABLE ->
                    undoAfter(length, ServerFaults.partition(testbed.primaryProxy()));
            case TWO_SEQUENCERS -> confuseSequencers(testbed, length, random);
            case DISK_FULL -> undoAfter(length, SmallDisk.fill(primary, testbed.primaryData()));
            case EVENTS_REPEATED -> redeliver(testbed, length, random);
            case PRIMARY_LOST -> {
                undoAfter(length, DatabaseFaults.losePrimary(testbed.primary(), backing.replica()));
                testbed.switchTo(backing.replica());
            }
        }
    }

    private static void undoAfter(Duration length, AutoCloseable fault) throws Exception {
        Thread.sleep(length);
        fault.close();
    }

    private static void hangAndKill(BackingServer server, Duration length) throws Exception {
        server.pause();
        Thread.sleep(length.dividedBy(2));
        undoAfter(length.dividedBy(2), ServerFaults.kill(server));
    }

    /** Duplicates all events, kills the consumers midway, and repeats them after the restart. */
    private static void redeliver(ChaosTestbed testbed, Duration length, SplittableRandom random)
            throws Exception {
        RepeatedEvents.send(testbed.platform().kafka());
        Thread.sleep(random.nextInt(200));
        undoAfter(
                length,
                ServerFaults.kill(
                        testbed.platform().instance(ServiceName.PROPOSAL_SERVICE).server(),
                        testbed.platform().instance(ServiceName.NOTIFICATION_SERVICE).server()));
        RepeatedEvents.send(testbed.platform().kafka());
    }

    /**
     * Expires the sequencer's lease repeatedly, so that both instances compete for it, and freezes
     * a random instance in the middle of its work.
     */
    private static void confuseSequencers(
            ChaosTestbed testbed, Duration length, SplittableRandom random) throws Exception {
        Instant end = Instant.now().plus(length);
        while (Instant.now().isBefore(end)) {
            try (AutoCloseable _ = ServerFaults.freeze(testbed.votingService(random.nextInt(2)))) {
                endLease(testbed, 5, random);
            }
            endLease(testbed, 20, random);
        }
    }

    private static void endLease(ChaosTestbed testbed, int times, SplittableRandom random)
            throws Exception {
        for (int i = 0; i < times; i++) {
            Sql.on(testbed.primary())
                    .execute("UPDATE voting.log_head SET lease_until = UTC_TIMESTAMP(6)");
            Thread.sleep(random.nextInt(200));
        }
    }
}
