package com.rechain.dao.perf.plant;

import com.rechain.dao.perf.cli.CommandLineNames;
import com.rechain.dao.perf.cli.PerfCommand;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.diagnose.Diagnosis;
import com.rechain.dao.perf.diagnose.DiagnosisText;
import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.Figures;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.perf.text.Table;
import com.rechain.dao.perf.workload.WorkloadSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code ./dao perf plant CAUSE...|all}: injects faults into a temporary platform, one after the
 * other, and checks that the diagnosis names each. It compares with a healthy run of the same
 * requests.
 */
@Command(name = "plant", description = "Injects faults and checks that each is diagnosed.")
public final class PlantCommand implements PerfCommand {
    private static final String NOTHING = "nothing";

    @Parameters(paramLabel = "CAUSE", description = "Or all. Without one, the causes are listed.")
    private List<String> causes = List.of();

    private final Table table = new Table("injected", "expected", "diagnosed", "");
    private int right;

    @Override
    public int run(Path root) throws Exception {
        List<InjectedFault> faults = faults();
        Path results = root.resolve(".dao/perf/planted");
        System.out.println("Starting a temporary platform");
        try (TemporaryPlatform platform = WorkloadSetup.platform(root)) {
            FaultRun run =
                    new FaultRun(platform, WorkloadSetup.create(platform.gateway()), results);
            run.ensureHealthy();
            Figures healthy = run.measure("healthy-1");
            healthy.write(results.resolve("healthy.json"));
            judge(NOTHING, null, Diagnosis.of(run.measure(NOTHING), healthy));
            for (InjectedFault fault : faults) {
                judge(CommandLineNames.of(fault), fault.expected(), diagnose(fault, run, healthy));
            }
        }
        System.out.printf("%s%d of %d diagnosed correctly%n", table, right, faults.size() + 1);
        return right == faults.size() + 1 ? 0 : 1;
    }

    private List<InjectedFault> faults() {
        List<InjectedFault> all = List.of(InjectedFault.values());
        if (causes.isEmpty()) {
            throw new UsageException(
                    "plant takes \"all\" or one or more of: "
                            + String.join(", ", all.stream().map(CommandLineNames::of).toList()));
        }
        return causes.equals(List.of("all"))
                ? all
                : causes.stream()
                        .map(name ->
                                CommandLineNames.find("A cause", name, all, CommandLineNames::of))
                        .toList();
    }

    /** If one fault cannot be injected on this machine, the others still run. */
    private static Diagnosis diagnose(InjectedFault fault, FaultRun run, Figures healthy) {
        try (AutoCloseable _ = fault.inject(run)) {
            return Diagnosis.of(run.measure(CommandLineNames.of(fault)), healthy);
        } catch (Exception e) {
            System.out.printf(
                    "== %s could not be injected: %s%n",
                    CommandLineNames.of(fault), e.getMessage());
            return new Diagnosis(List.of(), List.of());
        }
    }

    private void judge(String injected, @Nullable Cause expected, Diagnosis diagnosis) {
        System.out.println("== injected: " + injected + "\n" + DiagnosisText.of(diagnosis));
        Optional<Finding> found = diagnosis.bottleneck();
        boolean isRight = found.map(Finding::cause).orElse(null) == expected;
        right += isRight ? 1 : 0;
        String named =
                found.map(one -> title(one.cause()) + " (" + one.where() + ")").orElse(NOTHING);
        table.row(injected, title(expected), named, isRight ? "right" : "WRONG");
    }

    private static String title(@Nullable Cause cause) {
        return cause == null ? NOTHING : cause.type().title() + ": " + cause.title();
    }
}
