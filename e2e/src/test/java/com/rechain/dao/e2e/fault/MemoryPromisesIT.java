package com.rechain.dao.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.InjectsFaults;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.services.ServiceName;
import com.rechain.dao.test.backing.PausedReplica;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Callers read their own writes on any instance, and a removed member gets nothing once the removal
 * is answered, although instances answer from memory. The replica applies nothing meanwhile.
 */
@InjectsFaults
class MemoryPromisesIT {
    private static Community community;
    private static Vote vote;
    private static int used;

    private final List<ServiceInstance> voting = Suite.get().fleet().of(ServiceName.VOTING_SERVICE);
    private SignedIn member;

    @BeforeAll
    static void aPrivateSpace() {
        community = Community.of(3);
        vote = community.openVote(Duration.ofHours(1));
        community
                .owner()
                .api()
                .update("PATCH", space(), _ -> Map.of("visibility", "PRIVATE"))
                .orFail();
        for (String path : List.of(vote.path(), vote.path() + "/tally")) {
            Waiting.until(() -> Platform.anyone().get(path).status(), status -> status == 404);
        }
    }

    @BeforeEach
    void aMemberWhomEveryInstanceAnswersFromMemory() {
        member = community.members().get(used++);
        for (ServiceInstance instance : voting) {
            Waiting.until(
                    () -> {
                        long before = fromMemory(instance);
                        summary(instance);
                        return fromMemory(instance) - before;
                    },
                    answers -> answers > 0);
        }
        assertThat(statuses()).containsOnly(200);
    }

    @Test
    void whileAllIsWell() {
        try (PausedReplica _ = new PausedReplica(Suite.get().backing())) {
            cast();
            assertVoted();
            remove();
            assertThat(statuses()).containsOnly(404);
        }
    }

    @Test
    void whileRedisIsDown() {
        BackingServer redis = Suite.get().backing().redis();
        redis.kill();
        try (PausedReplica _ = new PausedReplica(Suite.get().backing())) {
            cast();
            assertVoted();
            remove();
            assertThat(statuses()).containsOnly(404);
        } finally {
            redis.start();
            redis.awaitReady();
        }
    }

    @Test
    void whileAnInstanceIsStopped() {
        try (PausedReplica _ = new PausedReplica(Suite.get().backing())) {
            assertThat(askedWhileStopped(this::cast).json().at("/items/0/voted").asBoolean())
                    .isTrue();
            assertThat(askedWhileStopped(this::remove).json().path("items")).isEmpty();
            assertThat(statuses()).containsOnly(404);
        }
    }

    /** The request is sent before the instance runs again, and may overtake the announcement. */
    private Reply askedWhileStopped(Runnable write) {
        ServiceInstance stopped = voting.getLast();
        CompletableFuture<Reply> answer;
        stopped.server().pause();
        try {
            write.run();
            answer = CompletableFuture.supplyAsync(() -> summary(stopped));
        } finally {
            stopped.server().resume();
        }
        return answer.join();
    }

    private void cast() {
        at(voting.getFirst()).put(vote.path() + "/ballot", Map.of("choice", Vote.FOR)).orFail();
    }

    private void assertVoted() {
        assertThat(summary(voting.getLast()).json().at("/items/0/voted").asBoolean()).isTrue();
        assertThat(
                        at(voting.getLast())
                                .get(vote.path() + "/ballot/status")
                                .json()
                                .at("/ballot/revision")
                                .asInt())
                .isOne();
    }

    private void remove() {
        community
                .owner()
                .api()
                .send(
                        "DELETE",
                        space() + "/members/" + member.id(),
                        Map.of("reason", "Moved away."))
                .orFail();
    }

    /** Of each service that keeps memberships, and of both instances of voting-service. */
    private List<Integer> statuses() {
        return Stream.concat(
                        voting.stream()
                                .map(instance -> at(instance).get(vote.path() + "/ballot/status")),
                        Stream.of(vote.path(), vote.path() + "/comments", space() + "/overview")
                                .map(member.api()::get))
                .map(Reply::status)
                .toList();
    }

    private Reply summary(ServiceInstance instance) {
        return at(instance).get("/api/v1/vote-summaries?id=" + vote.proposalId()).orFail();
    }

    private ApiClient at(ServiceInstance instance) {
        return member.api().at(URI.create(instance.url()));
    }

    private static String space() {
        return "/api/v1/spaces/" + community.spaceId();
    }

    private static long fromMemory(ServiceInstance instance) {
        return ApiClient.of(URI.create(instance.managementUrl()))
                .with("Accept", "text/plain")
                .get("/q/metrics?name%5B%5D=dao_answers_total")
                .orFail()
                .body()
                .lines()
                .filter(line ->
                        line.startsWith("dao_answers_total") && line.contains("from=\"memory\""))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
