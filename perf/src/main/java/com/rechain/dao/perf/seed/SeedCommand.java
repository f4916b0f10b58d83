package com.rechain.dao.perf.seed;

import com.rechain.dao.perf.check.DataChecks;
import com.rechain.dao.perf.cli.PerfCommand;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.seed.layout.SeedSize;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** {@code ./dao perf seed}: fills the running platform with data and checks it. */
@Command(name = "seed", description = "Fills the running platform with data and checks it.")
public final class SeedCommand implements PerfCommand {
    /** By default, the largest proposal has a fifth of all votes. */
    private static final int LARGEST_DIVISOR = 5;

    @Option(names = "--users", required = true)
    private int users;

    @Option(names = "--proposals", required = true)
    private int proposals;

    @Option(names = "--votes", required = true)
    private long votes;

    @Option(names = "--largest", description = "Votes on the largest proposal.")
    private @Nullable Integer largest;

    @Option(names = "--seed")
    private long seed = 1;

    @Option(names = "--at", paramLabel = "<instant>")
    private @Nullable Instant at;

    @Override
    public void validate(ParseResult parsed) {
        for (OptionSpec option : parsed.matchedOptions()) {
            if (option.originalStringValues().size() > 1) {
                throw new UsageException(option.longestName() + " was given twice.");
            }
        }
    }

    @Override
    public int run(Path root) throws SQLException, InterruptedException {
        SeedSize size = size(Clock.systemUTC());
        PlatformDatabases target = PlatformDatabases.running(root);
        new Seeding(target, System.out).seedAllTables(size);
        return new DataChecks(target, System.out).run() ? 0 : 1;
    }

    SeedSize size(Clock clock) {
        int onLargest = largest == null ? (int) Math.min(users, votes / LARGEST_DIVISOR) : largest;
        return new SeedSize(users, proposals, votes, onLargest, seed, time(clock.instant()));
    }

    /** Midnight of today by default, so that seeding twice on one day gives the same data. */
    private Instant time(Instant now) {
        Instant time =
                at == null ? now.truncatedTo(ChronoUnit.DAYS) : at.truncatedTo(ChronoUnit.MILLIS);
        if (time.isAfter(now) || time.isBefore(now.minus(25, ChronoUnit.DAYS))) {
            throw new UsageException(
                    "--at takes a time within the last 25 days, not " + time + ".");
        }
        return time;
    }
}
