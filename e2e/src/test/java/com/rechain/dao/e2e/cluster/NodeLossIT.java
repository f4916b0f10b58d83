package com.rechain.dao.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.rechain.dao.e2e.load.MixedLoad;
import com.rechain.dao.e2e.support.Command;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.perf.load.LoadResult;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A node fails while members vote and read: only requests in flight may fail. */
@Isolated("has the platform to itself")
class NodeLossIT {
    private static final int RATE = Cluster.load(120);
    private static final Duration AROUND_THE_LOSS = Duration.ofSeconds(40);
    private static final Duration AFTERWARDS = Duration.ofSeconds(60);
    // Only requests in flight at the lost gateway may fail; those to lost services are retried.
    private static final int MAX_FAILED = Cluster.load(30);

    @Test
    void onlyRequestsInFlightFailAndLaterOnesSucceed() {
        Optional<Command> kill = Cluster.configuredCommand("DAO_CLUSTER_KILL_NODE");
        Optional<Command> revive = Cluster.configuredCommand("DAO_CLUSTER_REVIVE_NODE");
        assumeTrue(
                kill.isPresent() && revive.isPresent(),
                "DAO_CLUSTER_KILL_NODE and DAO_CLUSTER_REVIVE_NODE are not set");
        Release release = Release.get();
        String node = ExpendableNode.occupiedBy(release);
        Community community = Community.of(40);
        MixedLoad.warmUp(community.openVote(Duration.ofMinutes(30)), RATE);
        Vote vote = community.openVote(Duration.ofMinutes(30));
        try {
            CompletableFuture<LoadResult> load = MixedLoad.on(vote, RATE, AROUND_THE_LOSS);
            Waiting.until(() -> vote.tally().json().path("ballots").asInt(), count -> count >= 20);
            kill.orElseThrow().run(node);
            LoadResult around = load.join();
            LoadResult afterwards = MixedLoad.on(vote, RATE, AFTERWARDS).join();

            System.out.println(MixedLoad.line("node lost, the 40 s around it", around));
            System.out.println(MixedLoad.line("node lost, the minute afterwards", afterwards));
            assertThat(afterwards.failed()).as("%s", afterwards.statuses()).isZero();
            assertThat(around.failed()).as("%s", around.statuses()).isLessThanOrEqualTo(MAX_FAILED);
        } finally {
            revive.orElseThrow().run(node);
            Cluster.kubectl("wait", "--for=condition=Ready", "node/" + node, "--timeout=3m");
            release.awaitSettled();
        }
    }
}
