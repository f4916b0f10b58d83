package com.rechain.dao.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.load.MixedLoad;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.perf.load.LoadResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The autoscalers add and remove pods, with metrics from Prometheus and the shipped rules. */
@Isolated("has the platform to itself")
class ScalingIT {
    private static final int RATE = 30;
    private static final Duration LOAD = Duration.ofSeconds(120);
    private static final Duration NOTICED = Duration.ofMinutes(3);
    private static final String SCALED = "proposal-service";

    private static final Release RELEASE = Release.get();

    @BeforeAll
    static void enableAutoscaling() {
        PrometheusAdapter.useRulesOfThisRepository();
        RELEASE.awaitSettled();
        List<String> before = pods();
        RELEASE.deploy(
                Release.VERSION, "-f", "e2e/src/test/resources/cluster/autoscaling-values.yaml");
        assertThat(pods()).as("the pods that ran before autoscaling").containsAll(before);
        Awaitility.await()
                .atMost(NOTICED)
                .pollInterval(AutoscalerLog.POLL)
                .ignoreExceptions()
                .until(
                        () ->
                                PrometheusAdapter.podMetric(
                                        RELEASE, "http_server_requests_per_second"),
                        n -> n >= 2);
    }

    @AfterAll
    static void disableAutoscaling() {
        RELEASE.deploy(Release.VERSION);
        PrometheusAdapter.restoreRules();
    }

    @Test
    void scalesUpAndDownWithTheRequestsWithoutFailures() {
        Vote vote = Community.of(20).openVote(Duration.ofMinutes(30));
        MixedLoad.warmUpSignedIn(vote, RATE);
        try (AutoscalerLog log = AutoscalerLog.of(RELEASE, SCALED)) {
            CompletableFuture<LoadResult> load = MixedLoad.signedIn(vote, RATE, LOAD);
            awaitReady(4);
            LoadResult result = load.join();
            awaitReady(2);

            System.out.println(log);
            System.out.println(MixedLoad.line("scaled up under load and down after it", result));
            assertThat(result.failed()).as("%s", result.statuses()).isZero();
            assertThat(result.sent()).isEqualTo(result.succeeded());
        }
    }

    @Test
    void scalesUpWhileEventsWaitAndDownWhenTheyAreSent() {
        Vote vote = Community.of(5).openVote(Duration.ofMinutes(30));
        try (AutoscalerLog log = AutoscalerLog.of(RELEASE, "voting-service")) {
            RELEASE.kubectl("scale", "statefulset/dao-kafka", "--replicas=0");
            // A broker that is stopping can still take the ballot's events.
            RELEASE.kubectl("wait", "pod/dao-kafka-0", "--for=delete", "--timeout=3m");
            vote.cast(vote.community().owner(), Vote.FOR).orFail();
            awaitPods("voting-service", 3);
            RELEASE.kubectl("scale", "statefulset/dao-kafka", "--replicas=1");
            awaitPods("voting-service", 2);

            System.out.println(log);
        }
    }

    @Test
    void everyConsumerExportsItsLag() {
        Awaitility.await()
                .atMost(NOTICED)
                .pollInterval(AutoscalerLog.POLL)
                .ignoreExceptions()
                .until(
                        () -> PrometheusAdapter.podMetric(RELEASE, "kafka_consumer_records_lag"),
                        n -> n >= 4);
    }

    /** The pods that are not being stopped. */
    private static List<String> pods() {
        List<String> names = RELEASE.pods(SCALED);
        assertThat(names).hasSizeGreaterThanOrEqualTo(2);
        return names;
    }

    private static void awaitReady(int pods) {
        awaitPods(SCALED, pods);
    }

    private static void awaitPods(String service, int pods) {
        Awaitility.await("%d pods of %s".formatted(pods, service))
                .atMost(Duration.ofMinutes(5))
                .pollInterval(AutoscalerLog.POLL)
                .ignoreExceptions()
                .until(() -> RELEASE.ready(service), ready -> ready == pods);
    }
}
