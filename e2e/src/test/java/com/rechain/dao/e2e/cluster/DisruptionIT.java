package com.rechain.dao.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.load.MixedLoad;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.perf.load.LoadResult;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * No request fails while an operator drains a node, or rolls back to the previous release. This
 * class runs last, because it leaves that release running.
 */
@Order(Integer.MAX_VALUE)
@Isolated("has the platform to itself")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DisruptionIT {
    private static final int RATE = Cluster.load(100);
    private static final int MIN_REQUESTS = Cluster.load(20_000);

    private final Release release = Release.beginningWithPrevious();

    /** Upgrades the release if this class runs alone. */
    @BeforeEach
    void runThisVersion() {
        release.deploy(Release.VERSION);
    }

    @AfterEach
    void awaitAllPods() {
        release.awaitSettled();
    }

    @Test
    @Order(1)
    void noRequestFailsWhileANodeIsDrained() {
        String node = ExpendableNode.occupiedBy(release);
        try {
            assertNoRequestFails(
                    "node drain",
                    () ->
                            Cluster.kubectl(
                                    "drain",
                                    node,
                                    "--ignore-daemonsets",
                                    "--delete-emptydir-data",
                                    "--pod-selector=app.kubernetes.io/part-of=rechain-dao",
                                    "--timeout=5m"));
        } finally {
            Cluster.kubectl("uncordon", node);
        }
    }

    @Test
    @Order(2)
    void noRequestFailsDuringARollbackToThePreviousRelease() {
        Runnable rollback =
                () -> Cluster.helm("rollback", Release.NAME, "1", "-n", release.namespace());

        assertNoRequestFails(
                "helm rollback to " + Release.PREVIOUS, () -> release.rollOut(rollback));

        assertThat(release.imageTags()).containsExactly(Release.PREVIOUS);
    }

    private static void assertNoRequestFails(String what, Runnable disruption) {
        Vote vote = Community.of(40).openVote(Duration.ofMinutes(30));
        MixedLoad.warmUp(vote, RATE);

        LoadResult result = MixedLoad.during(vote, RATE, MIN_REQUESTS, disruption);

        System.out.println(MixedLoad.line(what, result));
        assertThat(result.failed()).as("%s", result.statuses()).isZero();
        assertThat(result.succeeded())
                .isGreaterThanOrEqualTo(MIN_REQUESTS)
                .isEqualTo(result.sent());
    }
}
