package com.rechain.dao.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.load.AcknowledgedBallots;
import com.rechain.dao.e2e.load.MixedLoad;
import com.rechain.dao.e2e.load.SignedBallots;
import com.rechain.dao.e2e.people.Assembly;
import com.rechain.dao.e2e.support.Command;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.e2e.token.TokenSpace;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A vote of a meeting and a token vote open on the previous release. They stay open while it is
 * upgraded and while a node fails, and their archives then contain every acknowledged ballot. This
 * class runs first, so that the other tests use the upgraded release.
 */
@Order(1)
@Isolated("has the platform to itself")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeAndNodeLossIT {
    private static final int UPGRADE_RATE = Cluster.load(100);
    private static final int LOSS_RATE = Cluster.load(120);
    private static final int MIN_REQUESTS = Cluster.load(20_000);
    private static final int MEMBERS = 40;
    private static final Duration UNTIL_CLOSED = Duration.ofHours(2);
    private static final Duration AROUND_THE_LOSS = Duration.ofSeconds(40);
    private static final Duration AFTERWARDS = Duration.ofSeconds(60);
    // Only requests in flight at the lost gateway may fail; those to lost services are retried.
    private static final int MAX_FAILED = Cluster.load(30);

    private final List<Signer> holders = Stream.generate(Signer::random).limit(10).toList();
    private final Queue<JsonNode> holderReceipts = new ConcurrentLinkedQueue<>();
    private final Queue<JsonNode> memberReceipts = new ConcurrentLinkedQueue<>();

    private Release release;
    private Assembly meeting;
    private Vote motion;
    private Vote tokenVote;
    private Vote warmUpVote;

    @BeforeAll
    void openBothVotesOnThePreviousRelease() {
        release = Release.beginningWithPrevious();
        assertThat(release.imageTags()).containsExactly(Release.PREVIOUS);
        Community community = Community.of(MEMBERS);
        warmUpVote = community.openVote(UNTIL_CLOSED);
        meeting =
                Assembly.noticed(
                        community,
                        List.of(community.members().getFirst().id()),
                        List.of(Map.of("title", "Accounts"), Map.of("title", "Fees")));
        meeting.enter("IN", community.members().toArray(SignedIn[]::new));
        motion = open(0);
        tokenVote = openTokenVote();
    }

    /** The other tests need this version, even if one of these has failed. */
    @AfterAll
    void leaveThisVersion() {
        Release.get().deploy(Release.VERSION);
    }

    @Test
    @Order(1)
    void noRequestFailsDuringTheUpgrade() {
        assertTwoPodsOfEachService();
        MixedLoad.warmUp(warmUpVote, UPGRADE_RATE);
        Runnable upgrade = () -> release.deploy(Release.VERSION, "--wait=false");

        try (SignedBallots _ = holdersVote()) {
            LoadResult result =
                    membersVote(UPGRADE_RATE).during(MIN_REQUESTS, () -> release.rollOut(upgrade));

            System.out.println(MixedLoad.line("helm upgrade from " + Release.PREVIOUS, result));
            assertThat(result.failed()).as("%s", result.statuses()).isZero();
            assertThat(result.succeeded())
                    .isGreaterThanOrEqualTo(MIN_REQUESTS)
                    .isEqualTo(result.sent());
        }
        assertThat(release.imageTags()).containsExactly(Release.VERSION);
    }

    @Test
    @Order(2)
    void onlyRequestsInFlightFailWhenANodeIsLost() {
        Optional<Command> kill = Cluster.configuredCommand("DAO_CLUSTER_KILL_NODE");
        Optional<Command> revive = Cluster.configuredCommand("DAO_CLUSTER_REVIVE_NODE");
        assumeTrue(
                kill.isPresent() && revive.isPresent(),
                "DAO_CLUSTER_KILL_NODE and DAO_CLUSTER_REVIVE_NODE are not set");
        String node = ExpendableNode.occupiedBy(release);
        assertTwoPodsOfEachService();
        MixedLoad.warmUp(warmUpVote, LOSS_RATE);
        MixedLoad members = membersVote(LOSS_RATE);
        int before = memberReceipts.size();

        try (SignedBallots _ = holdersVote()) {
            CompletableFuture<LoadResult> load = members.start(AROUND_THE_LOSS);
            Waiting.until(memberReceipts::size, count -> count >= before + 20);
            kill.orElseThrow().run(node);
            LoadResult around = load.join();
            LoadResult afterwards = members.start(AFTERWARDS).join();

            System.out.println(MixedLoad.line("node lost, the 40 s around it", around));
            System.out.println(MixedLoad.line("node lost, the minute afterwards", afterwards));
            Cluster.kubectl("wait", "--for=condition=Ready=Unknown", "node/" + node);
            assertThat(afterwards.failed()).as("%s", afterwards.statuses()).isZero();
            assertThat(around.failed()).as("%s", around.statuses()).isLessThanOrEqualTo(MAX_FAILED);
        } finally {
            revive.orElseThrow().run(node);
            Cluster.kubectl("wait", "--for=condition=Ready", "node/" + node, "--timeout=3m");
            release.awaitSettled();
        }
    }

    @Test
    @Order(3)
    void theMeetingGoesOnAndItsArchiveHasEveryAcknowledgedBallot(@TempDir Path folder)
            throws IOException {
        meeting.close(motion, false);
        motion.result();
        Vote next = open(1);
        List<JsonNode> receipts = new ArrayList<>(memberReceipts);
        for (SignedIn member : meeting.community().members()) {
            receipts.add(next.cast(member, Vote.FOR).orFail().json());
        }
        meeting.close(next, false);
        assertThat(next.result().text("outcome")).isEqualTo("SUCCEEDED");
        meeting.act("/floor/end", Map.of());
        meeting.act("/floor/finish", Map.of());
        Waiting.until(
                () -> Platform.anyone().get(meeting.path("/floor/archive")).status(),
                status -> status == 200);

        assertThat(motion.ballots()).hasSize(MEMBERS);
        AcknowledgedBallots.reconcile(motion, List.copyOf(memberReceipts));
        AcknowledgedBallots.assertVerified("/m/" + meeting.id(), receipts, folder);
    }

    @Test
    @Order(4)
    void theArchiveOfTheTokenVoteHasEveryAcknowledgedBallot(@TempDir Path folder)
            throws IOException {
        tokenVote.community().owner().api().post(tokenVote.path() + "/close", Map.of()).orFail();
        tokenVote.result();

        assertThat(tokenVote.ballots()).hasSize(holders.size());
        AcknowledgedBallots.assertVerified(
                "/p/" + tokenVote.proposalId(),
                List.copyOf(holderReceipts),
                folder,
                "--rpc",
                release.chain().chain().url(),
                "--scan");
    }

    private Vote open(int item) {
        Vote vote = meeting.open(meeting.item(item));
        Waiting.until(
                () -> meeting.chair().get(meeting.path("/floor")).json().at("/vote/phase").asText(),
                "ACTIVE"::equals);
        return vote;
    }

    private Vote openTokenVote() {
        DemoToken token = DemoToken.deploy(release.chain().chain());
        holders.forEach(holder -> token.mint(holder.address(), DemoToken.whole(10)));
        return TokenSpace.found(token, holders.getFirst(), List.of())
                .openVote(UNTIL_CLOSED, Map.of("ending", Map.of("chair", true)));
    }

    private MixedLoad membersVote(int rate) {
        return MixedLoad.inMeeting(meeting, motion, rate, memberReceipts::add);
    }

    private SignedBallots holdersVote() {
        return new SignedBallots(tokenVote, holders, holderReceipts::add);
    }

    private void assertTwoPodsOfEachService() {
        assertThat(ServiceName.texts())
                .allSatisfy(service -> assertThat(release.ready(service)).isEqualTo(2));
    }
}
