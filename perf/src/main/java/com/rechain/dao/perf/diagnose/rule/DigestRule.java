package com.rechain.dao.perf.diagnose.rule;

import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.FigureComparison;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds a statement that takes a quarter of the database's time, examines at least 100 rows per row
 * returned, and mostly uses no index; or one that is sent five times per request. These limits are
 * absolute, because no page needs such statements.
 */
public final class DigestRule implements Rule {
    private static final double SHARE = 0.25;
    private static final double EXAMINED = 100;
    private static final double MIN_SHARE_WITHOUT_INDEX = 0.5;
    private static final double PER_REQUEST = 5;

    @Override
    public Stream<Finding> findings(FigureComparison figures) {
        return figures.run().namesBetween("statement.", ".time_share").stream()
                .flatMap(statement -> findings(figures, statement).stream());
    }

    private static List<Finding> findings(FigureComparison figures, String statement) {
        String prefix = "statement." + statement + ".";
        List<String> evidence =
                List.of(
                        figures.evidenceLine(
                                "share of the time of all expensive statements",
                                prefix + "time_share",
                                ""),
                        figures.evidenceLine(
                                "rows examined for each row returned",
                                prefix + "examined_per_sent",
                                ""),
                        figures.evidenceLine(
                                "share of its executions without an index",
                                prefix + "without_index",
                                ""),
                        figures.evidenceLine("times sent per request", prefix + "per_request", ""));
        List<Finding> findings = new ArrayList<>();
        double examined = figures.current(prefix + "examined_per_sent");
        if (figures.current(prefix + "time_share") >= SHARE
                && examined >= EXAMINED
                && figures.current(prefix + "without_index") >= MIN_SHARE_WITHOUT_INDEX) {
            findings.add(
                    new Finding(Cause.MISSING_INDEX, statement, examined / EXAMINED, evidence));
        }
        double sent = figures.current(prefix + "per_request");
        if (sent >= PER_REQUEST) {
            findings.add(new Finding(Cause.N_PLUS_ONE, statement, sent / PER_REQUEST, evidence));
        }
        return findings;
    }
}
