package com.rechain.dao.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.load.MixedLoad;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.perf.load.LoadResult;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** No request fails while an operator upgrades or rolls back the release, or drains a node. */
@Isolated("has the platform to itself")
class DisruptionIT {
    private static final int RATE = Cluster.load(100);
    private static final int MIN_REQUESTS = Cluster.load(20_000);

    private final Release release = Release.get();

    @AfterEach
    void awaitAllPods() {
        release.awaitSettled();
    }

    @Test
    void noRequestFailsWhileTheReleaseIsUpgradedToOtherImagesAndRolledBack() {
        Runnable upgrade = () -> release.deploy(Release.NEXT_VERSION, "--wait=false");
        Runnable rollback = () -> Cluster.helm("rollback", Release.NAME, "-n", release.namespace());

        assertNoRequestFails("helm upgrade", () -> release.rollOut(upgrade));

        assertThat(
                        release.kubectl(
                                "get",
                                "pods",
                                "-l",
                                "app.kubernetes.io/name=gateway",
                                "-o",
                                "yaml"))
                .contains(":" + Release.NEXT_VERSION);

        assertNoRequestFails("helm rollback", () -> release.rollOut(rollback));

        assertThat(release.kubectl("get", "deployments", "-o", "wide"))
                .doesNotContain(":" + Release.NEXT_VERSION);
    }

    @Test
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
