package com.rechain.dao.perf.bench.suite.token;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.measure.CpuTime;
import com.rechain.dao.perf.measure.LiveHeap;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.perf.platform.TemporaryFolder;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.Schema;
import com.rechain.dao.services.ServiceName;
import java.nio.file.Files;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/** Measures how the time and memory to freeze an electorate grow with the token holders. */
public final class HoldersBenchmark implements Benchmark {
    private static final int FEW = 10_000;
    private static final int MANY = 100_000;
    private static final int GROWTH = MANY / FEW;

    private static final FigureTarget OPENING =
            FigureTarget.of("from the start to the open vote", "s").ratioAtMost(GROWTH);
    private static final FigureTarget CPU =
            FigureTarget.of("CPU of the platform for that", "s").ratioAtMost(GROWTH);
    private static final FigureTarget VOTING_HEAP =
            FigureTarget.of("most live heap of voting-service", "MB").ratioAtMost(2);
    private static final FigureTarget USER_HEAP =
            FigureTarget.of("most live heap of user-service", "MB").ratioAtMost(2);
    private static final FigureTarget FOUNDING =
            FigureTarget.of("finding the holders at founding", "s");

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration SAMPLE = Duration.ofSeconds(1);
    private static final String ELECTORATE = "SELECT %s FROM electorate WHERE proposal_id = ?";
    private static final String FLOWS =
            "SELECT COUNT(*) FROM electorate_flow WHERE proposal_id = ?";
    private static final String LISTED = "SELECT voters_listed FROM box WHERE proposal_id = ?";

    private record Community(BenchToken token, LoadTestSpace space, double foundingSeconds) {}

    private record Times(double seconds, double cpuSeconds) {}

    private record Heaps(double voting, double users) {}

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "holders",
                "Reading 100,000 holders from anvil and freezing them, with 40,000 delegations to 1,000 delegates.",
                "a token with a tenth of each, on the same chain and platform",
                "Each vote reads a new block, with the shipped heaps. A first vote warms up, and its heap is sampled after full collections. Founding and heap are measured once.",
                OPENING,
                CPU,
                VOTING_HEAP,
                USER_HEAP,
                FOUNDING);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        try (TemporaryFolder folder = new TemporaryFolder(Files.createTempDirectory("dao-chain"));
                Anvil anvil = Anvil.start(folder.path())) {
            System.out.println("  minting");
            BenchToken few = BenchToken.mint(anvil.chain(), FEW);
            BenchToken many = BenchToken.mint(anvil.chain(), MANY);
            TemporaryPlatform platform = trial.start(settings -> settings.withChain(anvil));
            compare(trial, foundCommunity(platform, few), foundCommunity(platform, many));
        }
    }

    private static void compare(BenchmarkRun trial, Community few, Community many)
            throws Exception {
        TemporaryPlatform platform = trial.platform();
        trial.figures().add(FOUNDING, many, few, Community::foundingSeconds);
        Heaps ofFew = measureHeaps(platform, few);
        Heaps ofMany = measureHeaps(platform, many);
        trial.figures().add(VOTING_HEAP, ofMany, ofFew, Heaps::voting);
        trial.figures().add(USER_HEAP, ofMany, ofFew, Heaps::users);
        trial.runRounds(_ -> {
            Times peer = freeze(platform, few, POLL, () -> {});
            Times ours = freeze(platform, many, POLL, () -> {});
            trial.figures().add(OPENING, ours, peer, Times::seconds);
            trial.figures().add(CPU, ours, peer, Times::cpuSeconds);
        });
    }

    private static Community foundCommunity(TemporaryPlatform platform, BenchToken token) {
        System.out.printf("  finding %d holders%n", token.holders());
        long began = System.nanoTime();
        LoadTestSpace space =
                LoadTestSpace.createForToken(
                        platform.anonymous(), "holders-" + token.holders(), token.contract());
        return new Community(token, space, (System.nanoTime() - began) / 1e9);
    }

    private static Heaps measureHeaps(TemporaryPlatform platform, Community community)
            throws Exception {
        LiveHeap voting = new LiveHeap(platform.pids(ServiceName.VOTING_SERVICE).getFirst());
        LiveHeap users = new LiveHeap(platform.pids(ServiceName.USER_SERVICE).getFirst());
        freeze(platform, community, SAMPLE, () -> List.of(voting, users).forEach(LiveHeap::sample));
        return new Heaps(voting.peakMegabytes(), users.peakMegabytes());
    }

    private static Times freeze(
            TemporaryPlatform platform, Community community, Duration pause, Runnable meanwhile)
            throws Exception {
        BenchToken token = community.token();
        LoadTestSpace space = community.space();
        try (Connection connection = platform.databases().primary(Schema.VOTING)) {
            Sql sql = Sql.on(connection);
            CpuTime before = CpuTime.withoutCompilers(platform.processes());
            UUID vote =
                    LoadTestSpace.publish(space.owner().api(), space.draft("Who holds the token?"));
            await(
                    () -> sql.queryLong(ELECTORATE.formatted("state <> 'WAITING'"), vote) == 1,
                    pause,
                    meanwhile);
            CpuTime cpu = CpuTime.withoutCompilers(platform.processes()).since(before);
            if (sql.queryLong(ELECTORATE.formatted("voters"), vote) != token.holders()
                    || sql.queryLong(FLOWS, vote) != token.flows()) {
                throw new IllegalStateException("the electorate lacks holders or delegations");
            }
            double seconds =
                    sql.queryLong(
                                    ELECTORATE.formatted(
                                            "TIMESTAMPDIFF(MICROSECOND, taken_at, ready_at)"),
                                    vote)
                            / 1e6;
            System.out.printf(
                    Locale.ROOT,
                    "  %d holders: %.1f s; CPU in ms: %s%n",
                    token.holders(),
                    seconds,
                    cpu.breakdown(1e6));
            // Wait for the background work after the opening, so it cannot slow the next vote.
            await(() -> sql.queryLong(LISTED, vote) == 1, POLL, () -> {});
            return new Times(seconds, cpu.microsPer(1) / 1e6);
        }
    }

    private static void await(BooleanSupplier done, Duration pause, Runnable meanwhile)
            throws InterruptedException {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!done.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("the holders were not frozen in time");
            }
            meanwhile.run();
            Thread.sleep(pause);
        }
    }
}
