package com.rechain.dao.e2e.budget;

import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;

/**
 * Checks the requests of token communities against {@code budgets/tokens.txt}. The test that uses
 * it must run alone.
 */
public final class TokenBudgets implements AutoCloseable {
    /** Often enough to meet filled caches, and a moment without background work. */
    public static final int REPEATS = 6;

    private static final Pattern ROW = Pattern.compile("(?m)^ *(\\d+) (users|voting) +(.+)$");

    private final Map<String, Budget> open = new HashMap<>();
    private final List<String> report = new ArrayList<>();
    private final SoftAssertions checks;
    private final WorkCounter counter;

    private record Budget(String schema, int statements) {}

    /**
     * @param checks collects the budgets that are exceeded or not counted
     */
    public TokenBudgets(SoftAssertions checks) throws IOException, SQLException {
        this.checks = checks;
        ROW.matcher(
                        Files.readString(
                                DaoRoot.path()
                                        .resolve("e2e/src/test/resources/budgets/tokens.txt")))
                .results()
                .forEach(row ->
                        open.put(
                                row.group(3),
                                new Budget(row.group(2), Integer.parseInt(row.group(1)))));
        counter = new WorkCounter();
    }

    /** Sends a request {@link #REPEATS} times, numbered from 0. The cheapest counts. */
    public void hold(String name, IntConsumer request) throws Exception {
        Budget budget = Objects.requireNonNull(open.remove(name), "no budget for " + name);
        double[] times = new double[REPEATS + 1];
        Work all =
                counter.of(() -> {
                    times[0] = counter.now();
                    for (int i = 0; i < REPEATS; i++) {
                        request.accept(i);
                        times[i + 1] = counter.now();
                    }
                });
        Work own =
                all.only(statement -> statement.account().startsWith(budget.schema()))
                        .without(statement ->
                                MeetingRequests.BACKGROUND.matcher(statement.text()).find());
        List<Statement> least =
                IntStream.range(0, REPEATS)
                        .mapToObj(i ->
                                own.without(statement ->
                                                statement.at() < times[i]
                                                        || statement.at() > times[i + 1])
                                        .statements())
                        .min(Comparator.comparing(List::size))
                        .orElseThrow();
        report.add(name + ": " + least.size());
        least.forEach(statement -> report.add("  " + statement));
        checks.assertThat(least)
                .as(name)
                .hasSizeBetween(Math.min(1, budget.statements()), budget.statements());
    }

    @Override
    public void close() throws IOException, SQLException {
        counter.close();
        Files.write(Path.of("target", "token-budgets.txt"), report);
        checks.assertThat(open).as("budgets that were not counted").isEmpty();
    }
}
