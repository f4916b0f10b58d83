package com.rechain.dao.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Picture;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Prometheus scrapes the release, and its rules, alerts and dashboards work. */
@Isolated("has the platform to itself")
class MonitoringIT {
    private static final Duration SCRAPED = Duration.ofMinutes(3);
    private static final Path DASHBOARDS = DaoRoot.path().resolve("observability/dashboards");
    private static final Path RULES = DaoRoot.path().resolve("observability/rules");

    private static final String REPORT =
            """
            {"views": [{"page": "/", "largestPaint": 900, "interactionDelay": 40, "layoutShift": 0.01}],
             "calls": [{"path": "/api/v1/proposals", "outcome": "LOST", "millis": 30}]}
            """;

    private final Release release = Release.get();

    @Test
    void everyPodIsScraped() {
        Awaitility.await()
                .atMost(SCRAPED)
                .ignoreExceptions()
                .untilAsserted(() -> {
                    JsonNode up =
                            Prometheus.query("up{namespace=\"" + release.namespace() + "\"} == 1");
                    assertThat(up.size()).isGreaterThanOrEqualTo(8);
                });
    }

    @Test
    void everyRuleLoadsAndIsEvaluated() throws IOException {
        Set<String> shipped = namesIn(RULES);

        Awaitility.await()
                .atMost(SCRAPED)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(healthyRules()).containsAll(shipped));
    }

    @Test
    void everyQueryOfTheDashboardsReturnsData() throws IOException {
        useEveryPart();
        List<String> withoutData = queries();

        assertThat(withoutData).hasSizeGreaterThan(100);
        Awaitility.await()
                .atMost(SCRAPED)
                .pollInterval(Duration.ofSeconds(3))
                .ignoreExceptionsInstanceOf(IllegalStateException.class)
                .untilAsserted(() -> {
                    // Rates need recent requests.
                    Platform.anyone().get("/api/v1/proposals?limit=5").orFail();
                    Platform.anyone().get("/health").orFail();
                    Platform.anyone()
                            .post("/api/v1/browser-measurements", Cluster.json(REPORT))
                            .orFail();
                    withoutData.removeIf(query -> !Prometheus.query(query).isEmpty());
                    assertThat(withoutData).isEmpty();
                });
    }

    @Test
    void anAlertFiresOnAFaultAndClears() {
        release.kubectl("scale", "statefulset/dao-mysql-replica", "--replicas=0");
        awaitAlert(true);

        release.kubectl("scale", "statefulset/dao-mysql-replica", "--replicas=1");
        awaitAlert(false);
    }

    private void awaitAlert(boolean firing) {
        Awaitility.await("DaoReplicaAway " + (firing ? "fires" : "clears"))
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(5))
                .ignoreExceptions()
                .until(() -> Prometheus.fires("DaoReplicaAway") == firing);
    }

    /** Creates data for every metric, with a small vote from beginning to end. */
    private static void useEveryPart() {
        Vote vote = Community.of(3).openVote(Community.SHORT);
        for (SignedIn member : vote.community().members()) {
            vote.cast(member, Vote.FOR).orFail();
        }
        Picture.uploaded(vote.community()).bytes();
        vote.ballots();
        vote.tallyOf(3);
        vote.result();
    }

    private static List<String> queries() throws IOException {
        List<String> queries = new ArrayList<>();
        try (DirectoryStream<Path> dashboards = Files.newDirectoryStream(DASHBOARDS, "*.json")) {
            for (Path dashboard : dashboards) {
                Cluster.json(Files.readString(dashboard))
                        .findValuesAsText("expr")
                        .forEach(expression -> queries.add(forAll(expression)));
            }
        }
        return queries;
    }

    /** The expression of a dashboard for all applications, and with the series that are 0. */
    private static String forAll(String expression) {
        return expression
                .replaceFirst(" > 0$", "")
                .replace("$__rate_interval", "1m")
                .replace("=\"$application\"", "=~\".+\"");
    }

    private static Set<String> healthyRules() {
        return Cluster.stream(Prometheus.groups())
                .flatMap(group -> Cluster.stream(group.path("rules")))
                .filter(rule -> rule.path("health").asText().equals("ok"))
                .map(rule -> rule.path("name").asText())
                .collect(Collectors.toSet());
    }

    private static Set<String> namesIn(Path folder) throws IOException {
        Set<String> names = new TreeSet<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".yaml")).toList()) {
                for (String line : Files.readAllLines(file)) {
                    String stripped = line.strip().replaceFirst("^- ", "");
                    if (stripped.startsWith("alert: ") || stripped.startsWith("record: ")) {
                        names.add(stripped.split(": ", 2)[1].strip());
                    }
                }
            }
        }
        return names;
    }
}
