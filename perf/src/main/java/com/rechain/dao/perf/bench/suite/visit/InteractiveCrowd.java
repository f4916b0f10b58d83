package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Keeps a crowd's load running on one platform; commands on standard input change it. */
public final class InteractiveCrowd implements Benchmark {
    private static final String COMMANDS =
            """
              Type a line; it applies after the running round:
                <people>       so many people
                grow <people>  more and more people for a minute, as far as the machine bears them
                script <name>  the requests of perf/visits/<name>.json
                evening        all follow a mail within a minute
                rounds         the rounds of --rounds, with the flame graphs of --profile
                quit\
            """;

    private final boolean isReleased;
    private int people = Crowd.INITIAL_PEOPLE;

    /**
     * @param isReleased true to run the released build instead of the current one
     */
    public InteractiveCrowd(boolean isReleased) {
        this.isReleased = isReleased;
    }

    @Override
    public BenchmarkDeclaration declaration() {
        return new BenchmarkDeclaration(
                "held", "People open pages until you stop them.", "", "By hand.", List.of());
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        BufferedReader input =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (Crowd crowd =
                isReleased
                        ? new Crowd(
                                trial,
                                trial.startReleased().orElseThrow(),
                                VisitScript.released(trial.root()))
                        : new Crowd(trial, trial.start(), VisitScript.today(trial.root()))) {
            System.out.println(COMMANDS);
            String line = "";
            while (line != null && !line.strip().equals("quit")) {
                try {
                    execute(line.strip().split("\\s+", -1), trial, crowd);
                } catch (IOException | IllegalArgumentException e) {
                    System.out.println("  not understood: " + e.getMessage());
                }
                line = input.ready() ? input.readLine() : "";
            }
        }
    }

    private void execute(String[] words, BenchmarkRun trial, Crowd crowd) throws Exception {
        String last = words[words.length - 1];
        switch (words[0]) {
            case "" -> crowd.visit("holding", people, Crowd.ROUND);
            case "grow" ->
                    people =
                            Math.min(
                                    count(last),
                                    crowd.warmUp(people, count(last), Duration.ofMinutes(1)));
            case "script" -> crowd.useScript(VisitScript.read(trial.root(), last));
            case "evening" -> crowd.runEveningPeak();
            case "rounds" -> trial.runRounds(_ -> crowd.visit("holding", people, Crowd.ROUND));
            default -> {
                people = count(last);
                crowd.visit("holding", people, Crowd.ROUND);
            }
        }
    }

    private static int count(String text) {
        if (!text.matches("[1-9]\\d{0,4}")) {
            throw new IllegalArgumentException("'%s' is no number of people".formatted(text));
        }
        return Integer.parseInt(text);
    }
}
