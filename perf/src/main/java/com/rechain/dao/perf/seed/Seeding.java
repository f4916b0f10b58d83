package com.rechain.dao.perf.seed;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeedSize;
import com.rechain.dao.perf.seed.layout.SeededOutcomes;
import com.rechain.dao.perf.seed.rows.Inserts;
import com.rechain.dao.perf.seed.rows.ProposalRows;
import com.rechain.dao.perf.seed.rows.TemplateRows;
import com.rechain.dao.perf.seed.rows.UserRows;
import com.rechain.dao.perf.seed.rows.VotingRows;
import com.rechain.dao.services.Schema;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes a {@link SeedLayout} into a platform that has not been seeded before. One account is
 * registered through the API, and all accounts get its password hash: hashing a million passwords
 * would take hours.
 */
public final class Seeding {
    public static final String PASSWORD = "one password for all who were seeded";

    private static final List<Schema> SEEDED =
            List.of(Schema.USERS, Schema.PROPOSALS, Schema.VOTING);
    private static final String PASSWORD_OWNER = "seed-keeper";
    private static final String BEAT = "SELECT beat_micros FROM heartbeat WHERE id = 1";
    private static final Duration REPLICATION = Duration.ofMinutes(30);
    private static final long POLL_NANOS = Duration.ofMillis(200).toNanos();

    private final PlatformDatabases target;
    private final PrintStream out;
    private final AtomicLong rows = new AtomicLong();

    public Seeding(PlatformDatabases target, PrintStream out) {
        this.target = target;
        this.out = out;
    }

    /**
     * Seeds accounts, spaces, proposals and votes, and waits for the replica. Returns a checksum of
     * all rows except the password hash.
     */
    public long seed(SeedSize size) throws SQLException, InterruptedException {
        return seed(size, List.of());
    }

    /** Like {@link #seed(SeedSize)}, and fills the other tables too, for the check of plans. */
    public long seedAllTables(SeedSize size) throws SQLException, InterruptedException {
        return seed(size, List.of(Schema.values()));
    }

    private long seed(SeedSize size, List<Schema> withTemplates)
            throws SQLException, InterruptedException {
        SeedLayout layout = new SeedLayout(size);
        requireNotSeeded();
        long started = System.nanoTime();
        String secret = registerPasswordOwner();
        long checksum;
        try (ExecutorService executor = Executors.newFixedThreadPool(2)) {
            Future<Long> voting = executor.submit(() -> writeVoting(layout));
            Future<Long> others =
                    executor.submit(() ->
                            writeUsers(layout, secret) * 31
                                    + writeProposals(layout)
                                    + writeTemplates(layout, withTemplates));
            printProgressUntilDone(voting, others, started);
            checksum = voting.get() * 961 + others.get();
        } catch (ExecutionException e) {
            throw new SQLException("seeding failed: " + e.getMessage(), e);
        }
        double seconds = (System.nanoTime() - started) / 1e9;
        out.printf(
                "Wrote %,d rows in %,.1f s: %,.0f rows/s. Checksum %016x%n",
                rows.get(), seconds, rows.get() / seconds, checksum);
        awaitReplica();
        out.printf("The replica caught up after %,.1f s%n", (System.nanoTime() - started) / 1e9);
        return checksum;
    }

    private long writeVoting(SeedLayout layout) throws SQLException {
        try (Inserts inserts = Inserts.into(target, Schema.VOTING, rows)) {
            try (VotingRows voting = new VotingRows(layout, inserts, new SeededOutcomes(layout))) {
                voting.write();
            }
            return inserts.checksum();
        }
    }

    private long writeUsers(SeedLayout layout, String secret) throws SQLException {
        try (Inserts inserts = Inserts.into(target, Schema.USERS, rows)) {
            inserts.setVariable("secret", secret);
            new UserRows(layout, inserts).write();
            return inserts.checksum();
        }
    }

    private long writeProposals(SeedLayout layout) throws SQLException {
        try (Inserts inserts = Inserts.into(target, Schema.PROPOSALS, rows)) {
            new ProposalRows(layout, inserts, new SeededOutcomes(layout)).write();
            return inserts.checksum();
        }
    }

    private long writeTemplates(SeedLayout layout, List<Schema> schemas) throws SQLException {
        long checksum = 0;
        for (Schema schema : schemas) {
            try (Inserts inserts = Inserts.into(target, schema, rows)) {
                new TemplateRows(layout, inserts).write(schema);
                checksum = checksum * 31 + inserts.checksum();
            }
        }
        return checksum;
    }

    private void requireNotSeeded() {
        if (target.sql(Schema.USERS)
                        .queryLong("SELECT 1 FROM account WHERE handle = ?", PASSWORD_OWNER)
                == 1) {
            throw new UsageException(
                    "This platform was seeded before, or a seeding was interrupted: run ./dao down and ./dao reset first.");
        }
    }

    private String registerPasswordOwner() {
        SignedIn passwordOwner = SignedIn.register(target.anonymous(), PASSWORD_OWNER, PASSWORD);
        String select =
                "SELECT secret FROM credential WHERE kind = 'PASSWORD' AND issuer = '' AND subject = ?";
        return target.sql(Schema.USERS)
                .queryStrings(select, passwordOwner.id().toString())
                .getFirst();
    }

    private void printProgressUntilDone(Future<?> one, Future<?> other, long started) {
        long next = started + Duration.ofSeconds(10).toNanos();
        while (!one.isDone() || !other.isDone()) {
            LockSupport.parkNanos(POLL_NANOS);
            if (System.nanoTime() > next) {
                next += Duration.ofSeconds(10).toNanos();
                out.printf(
                        "  %,14d rows after %,d s%n",
                        rows.get(), (System.nanoTime() - started) / 1_000_000_000);
            }
        }
    }

    /** Returns when the replica has reached the primary's current heartbeat. */
    private void awaitReplica() throws SQLException {
        for (Schema schema : SEEDED) {
            long beat = target.sql(schema).queryLong(BEAT);
            try (Connection replica = target.replica(schema)) {
                if (!Await.until(REPLICATION, () -> Sql.on(replica).queryLong(BEAT) >= beat)) {
                    throw new SQLException("the replica did not catch up within 30 minutes");
                }
            }
        }
    }
}
