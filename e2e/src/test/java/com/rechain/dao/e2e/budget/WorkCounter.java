package com.rechain.dao.e2e.budget;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Counts the work of the whole platform. */
final class WorkCounter implements AutoCloseable {
    private static final Pattern CALLS =
            Pattern.compile(
                    "^http_server_requests_seconds_count.*uri=\"/internal/(?!v1/sessions/ended)");
    private static final Pattern THREADS = Pattern.compile("^dao_answers_total.*from=\"thread\"");

    /** The statements of timers. They have a budget of their own. */
    private static final Pattern TIMED =
            Pattern.compile(
                    "\\bheartbeat\\b|^SELECT TIMESTAMPDIFF| AS due_|revoked_at >|\\bsigning_key\\b|^SELECT 1 FROM outbox|AS oldest|\\bbackup\\b"
                            + "|^SELECT proposal_id FROM box WHERE state = 'OPEN'|LEFT JOIN tally_announcement");

    /** Beats with their counts, and the sample of the most-read keys. */
    private static final Pattern TIMED_IN_REDIS =
            Pattern.compile("\"(beat |count |echo\")|:reads:");

    private final GeneralLog primary = new GeneralLog(Suite.get().backing().primary(), true);
    private final GeneralLog replica = new GeneralLog(Suite.get().backing().replica(), false);
    private final RedisMonitor redis = new RedisMonitor(Suite.get().backing().redis().port());

    WorkCounter() throws SQLException, IOException {}

    /** Something that makes the platform work. */
    interface Action {
        void run() throws Exception;
    }

    /** What the platform does while the action runs, but not what it does by the clock. */
    Work of(Action action) throws Exception {
        return all(action).without(statement -> TIMED.matcher(statement.text()).find());
    }

    /**
     * Waits until the primary has got a statement with these words since the count began, and a
     * later one with those.
     */
    void await(String words, String later) {
        Waiting.until(
                this::sofar,
                texts ->
                        texts.stream()
                                .dropWhile(text -> !text.contains(words))
                                .anyMatch(text -> text.contains(later)));
    }

    /** The time to compare with {@link Statement#at}. */
    double now() {
        return primary.now();
    }

    private List<String> sofar() {
        try {
            return primary.read().stream().map(Statement::text).toList();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    Work all(Action action) throws Exception {
        List<String> before = metrics();
        primary.clear();
        replica.clear();
        redis.take();
        action.run();
        List<String> commands =
                redis.take().stream().filter(TIMED_IN_REDIS.asPredicate().negate()).toList();
        List<Statement> statements =
                Stream.of(primary.read(), replica.read()).flatMap(Collection::stream).toList();
        List<String> after = metrics();
        return new Work(
                Work.units(statements),
                commands,
                sum(after, CALLS) - sum(before, CALLS),
                sum(after, THREADS) - sum(before, THREADS));
    }

    private static List<String> metrics() {
        return Suite.get().fleet().instances().stream()
                .filter(instance -> instance.service() != ServiceName.GATEWAY)
                .flatMap(instance ->
                        ApiClient.of(URI.create(instance.managementUrl()))
                                .with("Accept", "text/plain")
                                .get(
                                        "/q/metrics?name%5B%5D=http_server_requests_seconds_count&name%5B%5D=dao_answers_total")
                                .orFail()
                                .body()
                                .lines())
                .toList();
    }

    private static long sum(List<String> metrics, Pattern wanted) {
        return metrics.stream()
                .filter(wanted.asPredicate())
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Override
    public void close() throws SQLException, IOException {
        primary.close();
        replica.close();
        redis.close();
    }
}
