package com.rechain.dao.perf.bench.suite.vote;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.VerifierRun;
import com.rechain.dao.perf.peer.ExternalProgram;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.perf.seed.Seeding;
import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeedSize;
import com.rechain.dao.perf.seed.layout.SeededProposal;
import com.rechain.dao.services.Schema;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.concurrent.Callable;

/** Measures the export of all ballots of a large vote as CSV, and its archive. */
public final class ExportBenchmark implements Benchmark {
    private static final FigureTarget TIME =
            FigureTarget.of("time for a million ballots", "s").ratioAtMost(3);

    private static final FigureTarget CLOSING =
            FigureTarget.of("from the close to the result", "s");
    private static final FigureTarget ARCHIVE = FigureTarget.of("time for their archive", "s");
    private static final FigureTarget SIZE = FigureTarget.of("size of the archive", "MB");
    private static final FigureTarget VERIFYING =
            FigureTarget.of("time to verify it with a heap of 1 GiB", "s");
    private static final int BALLOTS = 1_000_000;
    private static final int PROPOSALS = 10;
    private static final String ROWS =
            """
            SELECT HEX(b.voter_id), b.choice, b.weight, r.weight, r.reason, r.cast_at, b.revision, HEX(b.ballot_hash)
            FROM ballot b JOIN ballot_revision r ON r.proposal_id = b.proposal_id AND r.voter_id = b.voter_id AND r.revision = b.revision
            WHERE b.proposal_id = UNHEX('%s') ORDER BY b.voter_id\
            """;

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "export",
                "All ballots of one vote as CSV and as an archive, through the gateway.",
                "the database's own client, which prints the same rows",
                "One download after the other, after one that is not measured. Closing, the archive and its verification are measured once.",
                TIME,
                CLOSING,
                ARCHIVE,
                SIZE,
                VERIFYING);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        Path client = ExternalProgram.MARIADB.require();
        TemporaryPlatform platform = trial.start();
        SeedSize size =
                new SeedSize(
                        BALLOTS,
                        PROPOSALS,
                        BALLOTS,
                        BALLOTS,
                        1,
                        Instant.now().truncatedTo(ChronoUnit.DAYS));
        PlatformDatabases stores = platform.databases();
        new Seeding(stores, System.out).seed(size);
        SeededProposal proposal = new SeedLayout(size).proposal(0);
        UUID vote = proposal.id();
        URL export =
                platform.gateway().resolve("/api/v1/proposals/" + vote + "/ballots/export").toURL();
        ProcessBuilder query = query(client, platform.backing().replica(), vote);
        secondsToRead(export::openStream);
        trial.runRounds(_ ->
                trial.figures()
                        .add(
                                TIME,
                                secondsToRead(export::openStream),
                                secondsToRead(() -> query.start().getInputStream())));
        measureArchive(
                trial,
                platform,
                new SeededLog(stores, proposal, Instant.now().truncatedTo(ChronoUnit.SECONDS)));
    }

    private static void measureArchive(
            BenchmarkRun trial, TemporaryPlatform platform, SeededLog log) throws Exception {
        System.out.println("  logging the ballots");
        log.fill();
        System.out.println("  closing the vote");
        trial.figures().add(CLOSING, log.close());
        Path file = Files.createDirectories(platform.folder("archive")).resolve("vote.zip");
        long began = System.nanoTime();
        try (InputStream archive =
                platform.gateway()
                        .resolve(log.path("/ballots/export/archive"))
                        .toURL()
                        .openStream()) {
            trial.figures().add(SIZE, Files.copy(archive, file) / 1e6);
        }
        trial.figures().add(ARCHIVE, (System.nanoTime() - began) / 1e9);
        trial.figures()
                .add(
                        VERIFYING,
                        new VerifierRun(file, "UNCONFIRMED: the archive agrees with itself")
                                .timeOurJar(trial.root()));
    }

    private static ProcessBuilder query(Path client, Database database, UUID vote) {
        URI address = URI.create("mysql://" + database.server().address());
        ProcessBuilder query =
                new ProcessBuilder(
                        client.toString(),
                        "--quick",
                        "--host=" + address.getHost(),
                        "--port=" + address.getPort(),
                        "--user=" + database.admin().name(),
                        "--execute=" + ROWS.formatted(vote.toString().replace("-", "")),
                        Schema.VOTING.schemaName());
        query.environment().put("MYSQL_PWD", database.admin().password());
        return query.redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    /** The time that it takes to open and read a table of all ballots. */
    private static double secondsToRead(Callable<InputStream> table) throws Exception {
        long began = System.nanoTime();
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(table.call(), StandardCharsets.UTF_8))) {
            long rows = lines.lines().count() - 1;
            if (rows != BALLOTS) {
                throw new IllegalStateException("the table has " + rows + " rows");
            }
        }
        return (System.nanoTime() - began) / 1e9;
    }
}
