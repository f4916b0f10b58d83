package com.rechain.dao.perf.chaos.fault;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;

/** What can go wrong. docs/chaos.md says what is expected under each fault. */
public enum Fault {
    F1("primary killed", 30),
    F3("replica lags", 10),
    F4("replica killed", 20),
    F5("Redis hangs, then killed", 10),
    F7("Kafka killed", 60),
    F9("voting-service killed", 90),
    F12("primary unreachable", 30),
    SEQUENCERS("two sequencers lead", 20),
    F14("primary's disk full", 40),
    F8("events twice, consumers killed", 120),
    /** The last, because it leaves no replica. */
    F2("primary lost, replica promoted", 30);

    private final String description;
    private final int patience;

    Fault(String description, int patienceSeconds) {
        this.description = description;
        this.patience = patienceSeconds;
    }

    public String description() {
        return description;
    }

    /** How much longer than the fault its vote stays open, for restarts on a slow machine. */
    public Duration patience() {
        return Duration.ofSeconds(patience);
    }

    /** Sets up what the fault needs before people vote. Closing the result undoes it. */
    public AutoCloseable prepare(Testbed testbed) throws IOException, InterruptedException {
        if (this == F2) {
            Failover.replicateSemiSynchronously(testbed);
        }
        return this == F14 ? SmallDisk.mount(testbed) : () -> {};
    }

    /** Lets the fault last for {@code length}, and returns when all servers answer again. */
    public void strike(Testbed testbed, Duration length, SplittableRandom random)
            throws IOException, InterruptedException {
        switch (this) {
            case F1 -> killFor(length, testbed.primary().server());
            case F2 -> Failover.promote(testbed, length);
            case F3 -> lag(testbed, length);
            case F4 -> killFor(length, testbed.platform().backing().replica().server());
            case F5 -> hangAndKill(testbed.platform().backing().redis(), length);
            case F7 -> killFor(length, testbed.platform().backing().kafka());
            case F8 -> redeliver(testbed, length, random);
            case F9 -> killFor(length, testbed.votingService(random.nextInt(2)));
            case F12 -> partition(testbed, length);
            case F14 -> SmallDisk.fill(testbed, length);
            case SEQUENCERS -> confuseSequencers(testbed, length, random);
        }
    }

    private static void killFor(Duration length, BackingServer... servers)
            throws InterruptedException {
        List.of(servers).forEach(BackingServer::kill);
        Thread.sleep(length);
        List.of(servers).forEach(BackingServer::start);
        List.of(servers).forEach(BackingServer::awaitReady);
    }

    private static void lag(Testbed testbed, Duration length) throws InterruptedException {
        Testbed.execute(testbed.platform().backing().replica(), "STOP SLAVE SQL_THREAD");
        Thread.sleep(length);
        Testbed.execute(testbed.platform().backing().replica(), "START SLAVE SQL_THREAD");
    }

    private static void hangAndKill(BackingServer server, Duration length)
            throws InterruptedException {
        server.pause();
        Thread.sleep(length.dividedBy(2));
        killFor(length.dividedBy(2), server);
    }

    private static void partition(Testbed testbed, Duration length) throws InterruptedException {
        testbed.toPrimary().block();
        Thread.sleep(length);
        testbed.toPrimary().unblock();
    }

    /**
     * The consumers die while they work through the copies, and get another set when they are back.
     */
    private static void redeliver(Testbed testbed, Duration length, SplittableRandom random)
            throws InterruptedException {
        RepeatedEvents.send(testbed.platform().kafka());
        Thread.sleep(random.nextInt(200));
        killFor(
                length,
                testbed.platform().instance(ServiceName.PROPOSAL_SERVICE).server(),
                testbed.platform().instance(ServiceName.NOTIFICATION_SERVICE).server());
        RepeatedEvents.send(testbed.platform().kafka());
    }

    /**
     * Ends the lease again and again, so that both instances take it, and stops either in the
     * middle of its work.
     */
    private static void confuseSequencers(Testbed testbed, Duration length, SplittableRandom random)
            throws InterruptedException {
        Instant end = Instant.now().plus(length);
        while (Instant.now().isBefore(end)) {
            BackingServer stopped = testbed.votingService(random.nextInt(2));
            stopped.pause();
            try {
                endLease(testbed, 5, random);
            } finally {
                stopped.resume();
            }
            endLease(testbed, 20, random);
        }
    }

    private static void endLease(Testbed testbed, int times, SplittableRandom random)
            throws InterruptedException {
        for (int i = 0; i < times; i++) {
            Testbed.execute(
                    testbed.primary(), "UPDATE voting.log_head SET lease_until = UTC_TIMESTAMP(6)");
            Thread.sleep(random.nextInt(200));
        }
    }
}
