package com.rechain.dao.perf.queries;

import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.perf.queries.SchemaSamples.Index;
import com.rechain.dao.perf.queries.StatementRun.Outcome;
import com.rechain.dao.services.Schema;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Runs all statements of a catalogue and reports problems in their plans, and unused indexes. */
public final class QueryReview {
    private static final String LINE = "%-8s %9s %11s %9s %9s  %s%n";

    private final StatementCatalogue catalogue;
    private final AllowedPlans allowed;
    private final SmallTables small;
    private final PrintStream out;
    private int problems;

    QueryReview(SmallTables small, AllowedPlans allowed, PrintStream out) {
        this.catalogue = small.catalogue();
        this.small = small;
        this.allowed = allowed;
        this.out = out;
    }

    /** Uses the statements and exemptions that are committed in the repository at {@code root}. */
    public static QueryReview in(Path root, PrintStream out) {
        return new QueryReview(
                SmallTables.in(root),
                AllowedPlans.read(root.resolve("perf/queries/allowed.yaml")),
                out);
    }

    /** Runs the review; true if no plan has a problem. */
    public boolean run(PlatformDatabases target) throws SQLException {
        for (Schema schema : Schema.values()) {
            try (Connection connection = target.primary(schema)) {
                review(schema, connection);
            }
        }
        allowed.unused()
                .forEach(exemption ->
                        out.printf(
                                "note: the exemption for \"%s\" in \"%s\" is not needed%n",
                                exemption.finding(), exemption.statement()));
        out.println(
                problems == 0
                        ? "All plans are fine."
                        : "%d plans or tables have problems.".formatted(problems));
        return problems == 0;
    }

    private void review(Schema schema, Connection connection) throws SQLException {
        SchemaSamples samples = new SchemaSamples(Sql.on(connection));
        ParameterBinder binder = new ParameterBinder(samples);
        StatementRun trial = new StatementRun(connection);
        TreeSet<String> used = new TreeSet<>();
        out.printf("%n%s%n", schema.service());
        out.printf(LINE, "", "ms", "examined", "found", "per row", "statement");
        for (RecordedStatement statement : catalogue.of(schema)) {
            try {
                if (statement.hasPlan()) {
                    Outcome outcome = trial.run(statement, binder.values(statement));
                    used.addAll(outcome.plan().indexes());
                    print(statement, outcome, samples);
                } else {
                    trial.prepare(statement);
                }
            } catch (SQLException e) {
                problems++;
                out.printf("FAILED   %s%n         %s%n", statement.title(), e.getMessage());
            }
        }
        for (String table : small.withoutReason(schema, samples.sizes())) {
            problems++;
            out.printf("SMALL    %s has too few rows for a check of its plans%n", table);
        }
        printUnusedIndexes(samples, used);
    }

    private void print(RecordedStatement statement, Outcome outcome, SchemaSamples samples) {
        List<String> findings = outcome.plan().findings(samples.sizes(), outcome.examined());
        boolean fine =
                findings.stream().allMatch(found -> allowed.reason(statement, found).isPresent());
        problems += fine ? 0 : 1;
        out.printf(
                LINE,
                findings.isEmpty() ? "ok" : fine ? "allowed" : "WRONG",
                "%,.1f".formatted(outcome.millis()),
                "%,d".formatted(outcome.examined()),
                "%,d".formatted(outcome.found()),
                "%,.1f".formatted(outcome.perRow()),
                statement.title());
        for (String finding : findings) {
            Optional<String> reason = allowed.reason(statement, finding);
            out.printf("         %s%s%n", finding, reason.map(why -> ": " + why).orElse(""));
        }
        if (!fine) {
            out.printf(
                    "         plan: %s%n         in:   %s%n",
                    outcome.plan().line(), statement.shape());
        }
    }

    /** Prints the indexes that no plan used and that enforce no constraint. */
    private void printUnusedIndexes(SchemaSamples samples, TreeSet<String> used) {
        for (Index index : samples.indexes()) {
            if (!index.unique()
                    && !samples.isForForeignKey(index)
                    && !used.contains(index.table() + "." + index.name())) {
                out.printf(
                        "unused?  %s.%s (%s)%n",
                        index.table(), index.name(), String.join(", ", index.columns()));
            }
        }
    }
}
