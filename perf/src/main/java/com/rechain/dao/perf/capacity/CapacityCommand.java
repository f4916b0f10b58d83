package com.rechain.dao.perf.capacity;

import com.rechain.dao.perf.cli.CommandLines;
import com.rechain.dao.perf.cli.PerfCommand;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.model.ScalabilityLaw;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.perf.workload.Workload;
import com.rechain.dao.perf.workload.WorkloadSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/**
 * {@code ./dao perf capacity --users N [--mix M] [--growth Gx]}: plans instances for a number of
 * users and names the next bottleneck, from measured service demands. {@code --people N} plans from
 * the cost of a visit instead. {@code --measure} measures the demands again. {@code --check}
 * predicts the maximum throughput (the knee) of two instances from that of one, and then measures
 * it.
 */
@Command(name = "capacity", description = "Plans instances for a number of users.")
public final class CapacityCommand implements PerfCommand {
    private static final double ALLOWED_ERROR = 0.2;
    private static final long MILLION = 1_000_000;

    @Option(names = "--users", converter = PositiveNumber.class)
    double users;

    @Option(
            names = "--people",
            description = "Plans pods and the thresholds of autoscalers for people with a browser.",
            converter = PositiveNumber.class)
    double people;

    @Option(names = "--cost", description = "The cost of a visit, for --people.")
    Path cost = Path.of(VisitCost.SHIPPED);

    @Option(names = "--mix", paramLabel = "default|reading|voting", converter = Mix.class)
    RequestMix mix = RequestMix.DEFAULT;

    @Option(names = "--growth", paramLabel = "<factor>x", converter = PositiveNumber.class)
    double growth = 1;

    @Option(names = "--database-cores", converter = PositiveNumber.class)
    double databaseCores = 4;

    @Option(names = "--measure", description = "Measures the demands again.")
    private boolean measure;

    @Option(names = "--check", description = "Predicts the knee of two instances, and measures it.")
    private boolean check;

    @Override
    public void validate(ParseResult parsed) {
        CommandLines.requireAlone(parsed, "--measure", "--check");
        if (!measure && !check && users < 1 && people < 1) {
            throw new UsageException("capacity needs --people N or --users N.");
        }
        for (String other : people > 0 ? List.of("--users", "--mix") : List.of("--cost")) {
            if (parsed.hasMatchedOption(other)) {
                throw new UsageException(
                        other + (people > 0 ? " does not go with --people." : " needs --people."));
            }
        }
    }

    @Override
    public int run(Path root) throws Exception {
        if (measure) {
            ServiceDemands demands = DemandMeasurement.measureOnNewPlatform(root);
            demands.write(root.resolve(ServiceDemands.FILE));
            System.out.println(PlanText.of(demands));
            return 0;
        }
        if (check) {
            return check(root);
        }
        if (people > 0) {
            System.out.print(planVisits(VisitCost.read(root.resolve(cost))));
            return 0;
        }
        ServiceDemands demands = ServiceDemands.read(root.resolve(ServiceDemands.FILE));
        printPlan(demands, (long) users);
        if (growth != 1) {
            printPlan(demands, Math.round(users * growth));
        }
        return 0;
    }

    /** The plans for {@code --people}, for that number times the growth, and for a million. */
    String planVisits(VisitCost visit) {
        return LongStream.of((long) people, Math.round(people * growth), MILLION)
                .distinct()
                .mapToObj(count ->
                        PlanText.of(visit, CapacityPlan.of(visit, count, (int) databaseCores)))
                .collect(
                        Collectors.joining(
                                "\n",
                                "A calculation from the cost of a visit, measured with "
                                        + visit.measuredOn()
                                        + ".\n\n",
                                ""));
    }

    private void printPlan(ServiceDemands demands, long count) {
        System.out.println(
                PlanText.of(demands, CapacityPlan.of(demands, mix, count, (int) databaseCores)));
    }

    private static int check(Path root) throws Exception {
        int processors = Runtime.getRuntime().availableProcessors();
        if (processors * 1.0 < 3 * ThroughputKnee.CORES) {
            throw new UsageException("This machine has too few processors for two instances.");
        }
        try (TemporaryPlatform platform = WorkloadSetup.platform(root)) {
            Workload workload = WorkloadSetup.create(platform.gateway());
            System.out.println("One instance");
            ThroughputKnee one = ThroughputKnee.of(platform, workload, 1);
            double predicted = 2 * one.perSecond();
            System.out.println("Two instances");
            ThroughputKnee two = ThroughputKnee.of(platform, workload, 2);
            double error = Math.abs(predicted - two.perSecond()) / two.perSecond();
            System.out.printf(
                    Locale.ROOT,
                    "One instance of %.1f cores: knee at %.0f/s, %.0f us of CPU a request; the"
                            + " utilisation law says %.0f/s.%nTwo: %.0f/s predicted, %.0f/s"
                            + " measured, %.0f %% off (at most %.0f %%).%n",
                    ThroughputKnee.CORES,
                    one.perSecond(),
                    one.microsPerRequest(),
                    ThroughputKnee.CORES * 1e6 / one.microsPerRequest(),
                    predicted,
                    two.perSecond(),
                    100 * error,
                    100 * ALLOWED_ERROR);
            System.out.println(describeScalabilityLaw(one));
            return error <= ALLOWED_ERROR ? 0 : 1;
        }
    }

    private static String describeScalabilityLaw(ThroughputKnee knee) {
        if (knee.points().size() < ScalabilityLaw.MIN_POINTS) {
            return "Too few steps below the knee to fit a scalability law.";
        }
        ScalabilityLaw law = ScalabilityLaw.fit(knee.points());
        return String.format(
                Locale.ROOT,
                "Scalability law of one instance: %.0f/s alone, contention %.3f, coherence %.5f: at"
                        + " most %.0f/s.",
                law.alone(),
                law.contention(),
                law.coherence(),
                law.limit());
    }

    /** Reads numbers such as {@code 5000}, {@code 1e6} and {@code 10x}. */
    static final class PositiveNumber implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            try {
                double number = Double.parseDouble(text.replaceFirst("x$", ""));
                if (number > 0 && number < 1e12) {
                    return number;
                }
            } catch (NumberFormatException _) {
                // Reported below.
            }
            throw new UsageException("takes a number above zero, not \"%s\".".formatted(text));
        }
    }

    static final class Mix implements ITypeConverter<RequestMix> {
        @Override
        public RequestMix convert(String text) {
            return RequestMix.named(text)
                    .orElseThrow(() ->
                            new UsageException(
                                    "must be one of default, reading, voting, not " + text + "."));
        }
    }
}
