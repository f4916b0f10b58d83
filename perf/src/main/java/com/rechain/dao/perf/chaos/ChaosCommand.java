package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.perf.check.reconcile.EventLog;
import com.rechain.dao.perf.cli.CommandLines;
import com.rechain.dao.perf.cli.PerfCommand;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.platform.TemporaryFolder;
import com.rechain.dao.perf.text.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** {@code ./dao chaos}: exits with 0 if every vote is stored exactly once under every fault. */
@Command(
        name = "./dao chaos",
        description = "Lets people vote while faults hit a platform of its own.")
public final class ChaosCommand implements PerfCommand {
    private static final int MAX_SECONDS = 3_600;
    private static final int MAX_RATE = 2_000;

    @Option(
            names = "--fault",
            paramLabel = "<fault>",
            split = ",",
            converter = FaultName.class,
            description = "By default all: ${COMPLETION-CANDIDATES}")
    private List<Fault> faults = List.of();

    @Option(
            names = "--seed",
            paramLabel = "<n>",
            description = "Chooses ballots, pauses and moments. By default a new one.")
    private long seed = ThreadLocalRandom.current().nextInt(1_000_000);

    @Option(
            names = "--seconds",
            paramLabel = "<s>",
            description = "How long each fault lasts. By default 15.")
    private int seconds = 15;

    @Option(
            names = "--rate",
            paramLabel = "<n>",
            description = "The most ballots in a second, on all votes together. By default 50.")
    private int rate = 50;

    @Option(
            names = "--plant-loss",
            description = "Deletes an acknowledged ballot of each vote, so the run must fail.")
    private boolean plantsLoss;

    public static void main(String[] arguments) throws Exception {
        CommandLines.runAndExit(new ChaosCommand(), arguments);
    }

    @Override
    public void validate(ParseResult parsed) {
        if (seconds < 1 || seconds > MAX_SECONDS || rate < 1 || rate > MAX_RATE) {
            throw new UsageException(
                    "--seconds must be 1 to %d, and --rate 1 to %d."
                            .formatted(MAX_SECONDS, MAX_RATE));
        }
    }

    /** The chosen faults in enum order, because the last one leaves the platform no replica. */
    List<Fault> faults() {
        return faults.isEmpty()
                ? List.of(Fault.values())
                : faults.stream().distinct().sorted().toList();
    }

    @Override
    public int run(Path root) throws Exception {
        if (faults().contains(Fault.DISK_FULL) && !System.getProperty("user.name").equals("root")) {
            throw new UsageException(
                    "disk-full mounts a small disk, which needs root. Name the other faults with --fault.");
        }
        System.out.printf("Seed %d. Starting a platform.%n", seed);
        try (TemporaryFolder folder = new TemporaryFolder(Files.createTempDirectory("dao-chain"));
                Anvil anvil = startChain(folder.path());
                ChaosTestbed testbed = ChaosTestbed.start(root, anvil)) {
            EventLog events = EventLog.fromNow(testbed.platform().kafka());
            List<ChaosRound> rounds = runRounds(testbed);
            System.out.println("Waiting for the results.");
            return report(new ChaosAudit(testbed, events, plantsLoss).check(rounds));
        }
    }

    private static Anvil startChain(Path folder) {
        try {
            return Anvil.start(folder);
        } catch (LaunchException e) {
            throw new UsageException(
                    "Nothing was tested: the token vote needs the local chain (anvil), which cannot start on this machine. "
                            + e.sentence());
        }
    }

    private List<ChaosRound> runRounds(ChaosTestbed testbed) throws Exception {
        ChaosSpaces spaces = ChaosSpaces.create(testbed);
        ChaosRound.Plan plan = new ChaosRound.Plan(seed, Duration.ofSeconds(seconds), rate);
        List<ChaosRound> rounds = new ArrayList<>();
        for (Fault fault : faults()) {
            System.out.printf("Injecting %s.%n", fault);
            rounds.add(ChaosRound.run(fault, plan, testbed, spaces));
        }
        return rounds;
    }

    private int report(List<ChaosAudit.Verdict> verdicts) {
        Table table =
                new Table(
                        "fault",
                        "vote",
                        "operations",
                        "acknowledged",
                        "lost",
                        "double",
                        "errors",
                        "recovered after");
        verdicts.forEach(verdict -> table.row(verdict.cells()));
        System.out.printf("%n%s%n", table);
        List<String> problems =
                verdicts.stream()
                        .flatMap(one ->
                                one.problems().stream()
                                        .map(problem ->
                                                "%s, %s vote: %s"
                                                        .formatted(
                                                                one.fault(), one.kind(), problem)))
                        .toList();
        problems.forEach(System.out::println);
        System.out.println(
                problems.isEmpty()
                        ? "OK: every acknowledged vote is stored once, and verifies."
                        : "FAILED. To repeat it: --seed " + seed);
        return problems.isEmpty() ? 0 : 1;
    }

    static final class FaultName implements ITypeConverter<Fault> {
        @Override
        public Fault convert(String name) {
            return Fault.named(name);
        }
    }
}
