package com.rechain.dao.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.InjectsFaults;
import com.rechain.dao.e2e.support.PageParts;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.services.ServiceName;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Two gateways keep the parts of pages, and give none to a person whom a service would refuse. */
@InjectsFaults
class PageGuardIT {
    private static final List<String> ROLES = List.of("MEMBER", "MODERATOR", "GUARDIAN", "ADMIN");

    private static ServiceInstance second;
    private static List<ServiceInstance> gateways;
    private static Community community;
    private static Vote open;
    private static Vote decided;
    private static int used;

    @BeforeAll
    static void aPrivateSpaceBehindTwoGateways() {
        second = Suite.get().anotherGateway("-XX:TieredStopAtLevel=1");
        second.server().start();
        gateways = List.of(Suite.get().fleet().of(ServiceName.GATEWAY).getFirst(), second);
        community = Community.of(10);
        open = community.openVote(Duration.ofHours(1));
        decided = community.openVote(Duration.ofHours(1), Community.UNTIL_DECIDED);
        community.members().forEach(member -> decided.cast(member, Vote.FOR));
        decided.awaitState("COMPLETED");
        makePrivate(community);
        for (String path : List.of(open.path(), open.path() + "/tally")) {
            Waiting.until(() -> Platform.anyone().get(path).status(), status -> status == 404);
        }
        second.server().awaitReady(Duration.ofMinutes(5));
    }

    @AfterAll
    static void stopTheSecondGateway() {
        second.server().stop();
    }

    @Test
    void everyRoleGetsFromMemoryWhatTheServicesWouldAnswer() {
        List<SignedIn> people = new ArrayList<>(List.of(community.owner()));
        for (String role : ROLES) {
            SignedIn member = community.members().get(used++);
            community.owner().api().put(member(member), Map.of("role", role)).orFail();
            people.add(member);
        }

        for (SignedIn person : people) {
            awaitMemory(person);
            ApiClient api = person.api();
            for (ServiceInstance gateway : gateways) {
                JsonNode ofSpace = at(gateway, person).get(pages().get(0)).json();
                JsonNode ofResult = at(gateway, person).get(pageOf(decided)).json();
                assertThat(List.of(ofSpace.get("overview"), ofResult.get("overview")))
                        .containsOnly(api.get(space(community) + "/overview").json());
                assertThat(ofSpace.get("proposals"))
                        .isEqualTo(
                                api.get(
                                                "/api/v1/proposals?spaceId="
                                                        + community.spaceId()
                                                        + "&sort=current")
                                        .json());
                assertThat(ofSpace.at("/summaries/items").findValuesAsText("voted"))
                        .containsExactly("false", "false");
                assertThat(ofResult.get("proposal")).isEqualTo(api.get(decided.path()).json());
                assertThat(ofResult.get("result"))
                        .isEqualTo(api.get(decided.path() + "/result").json());
                assertThat(ofResult.get("comments"))
                        .isEqualTo(api.get(decided.path() + "/comments?limit=50").json());
            }
        }
        assertThat(statuses(Community.of(0).owner())).as("a member elsewhere").containsOnly(404);
        assertThat(Platform.anyone().get(pageOf(open)).status()).isEqualTo(401);
    }

    @Test
    void aRemovedOrBannedMemberGetsNothingOnceThatIsAnswered() {
        SignedIn removed = rememberedMember();
        remove(removed);
        assertThat(statuses(removed)).containsOnly(404);

        SignedIn banned = rememberedMember();
        community
                .owner()
                .api()
                .post(space(community) + "/bans", Map.of("userId", banned.id(), "reason", "Rude."))
                .orFail();
        assertThat(statuses(banned)).containsOnly(404);
    }

    @Test
    void aMutedMemberStillReadsAndSeesWhatOthersChange() {
        SignedIn muted = rememberedMember();
        ApiClient owner = community.owner().api();

        owner.put(
                        "/api/v1/proposals/muted-members/%s?spaceId=%s"
                                .formatted(muted.id(), community.spaceId()),
                        Map.of(
                                "until",
                                Instant.now().plus(Duration.ofDays(1)).toString(),
                                "reason",
                                "Loud."))
                .orFail();
        owner.post(open.path() + "/comments", Map.of("body", "Quiet, please.")).orFail();
        owner.update("PATCH", "/api/v1/users/me", _ -> Map.of("displayName", "Renamed")).orFail();
        owner.update("PATCH", space(community), _ -> Map.of("about", "Rewritten")).orFail();
        open.cast(community.owner(), Vote.FOR).orFail();

        assertThat(statuses(muted)).containsOnly(200);
        assertThat(muted.api().post(open.path() + "/comments", Map.of("body", "No!")).status())
                .isEqualTo(403);
        for (ServiceInstance gateway : gateways) {
            Waiting.until(
                    () -> at(gateway, muted).get(pageOf(open)).body(),
                    page ->
                            List.of("Quiet, please.", "Renamed", "Rewritten").stream()
                                    .allMatch(page::contains));
            Waiting.until(
                    () -> at(gateway, muted).get(pages().get(0)).json().at("/summaries/items/0"),
                    summary -> summary.at("/standing/ballots").asInt() == 1);
        }
    }

    @Test
    void aStrangerLosesASpaceThatIsMadePrivate() {
        Community other = Community.of(0);
        Vote vote = other.openVote(Duration.ofHours(1));
        String spacePage = "/api/v1/pages/spaces/" + other.spaceId();
        List<String> pages = List.of(spacePage, pageOf(vote));
        SignedIn stranger = community.owner();
        awaitMemory(other.owner(), pages);
        assertThat(statuses(stranger, pages)).containsOnly(200);

        makePrivate(other);

        assertThat(statuses(stranger, List.of(spacePage))).containsOnly(404);
        Waiting.until(() -> stranger.api().get(vote.path()).status(), status -> status == 404);
        assertThat(statuses(stranger, pages)).containsOnly(404);
    }

    @Test
    void whileRedisIsDown() {
        SignedIn member = rememberedMember();
        BackingServer redis = Suite.get().backing().redis();
        redis.kill();
        try {
            remove(member);
            assertThat(statuses(member)).containsOnly(404);
            assertThat(statuses(community.owner())).containsOnly(200);
        } finally {
            redis.start();
            redis.awaitReady();
        }
        awaitMemory(community.owner());
        assertThat(statuses(member)).containsOnly(404);
    }

    /** The requests are sent before the gateway runs again, and may overtake the announcement. */
    @Test
    void whileAGatewayIsStopped() {
        SignedIn member = rememberedMember();
        List<CompletableFuture<Reply>> answers;
        second.server().pause();
        try {
            remove(member);
            answers =
                    pages().stream()
                            .map(page ->
                                    CompletableFuture.supplyAsync(
                                            () -> at(second, member).get(page),
                                            Thread::startVirtualThread))
                            .toList();
        } finally {
            second.server().resume();
        }

        assertThat(answers).extracting(answer -> answer.join().status()).containsOnly(404);
        awaitMemory(community.owner());
        assertThat(statuses(member)).containsOnly(404);
    }

    private static SignedIn rememberedMember() {
        SignedIn member = community.members().get(used++);
        awaitMemory(member);
        return member;
    }

    private static void awaitMemory(SignedIn member) {
        awaitMemory(member, pages());
    }

    /** Waits until both gateways answer these pages without a service. */
    private static void awaitMemory(SignedIn member, List<String> pages) {
        for (ServiceInstance gateway : gateways) {
            Waiting.until(
                    () -> {
                        long before = PageParts.fetchedBy(gateway);
                        pages.forEach(page -> at(gateway, member).get(page).orFail());
                        return PageParts.fetchedBy(gateway) - before;
                    },
                    fetched -> fetched == 0);
        }
    }

    private static List<Integer> statuses(SignedIn person) {
        return statuses(person, pages());
    }

    private static List<Integer> statuses(SignedIn person, List<String> pages) {
        return gateways.stream()
                .flatMap(gateway -> pages.stream().map(at(gateway, person)::get))
                .map(Reply::status)
                .toList();
    }

    private static List<String> pages() {
        return List.of(
                "/api/v1/pages/spaces/" + community.spaceId(), pageOf(open), pageOf(decided));
    }

    private static String pageOf(Vote vote) {
        return "/api/v1/pages/proposals/" + vote.proposalId();
    }

    private static ApiClient at(ServiceInstance gateway, SignedIn person) {
        return person.api().at(URI.create(gateway.url()));
    }

    private static void remove(SignedIn member) {
        community.owner().api().send("DELETE", member(member), Map.of("reason", "Left.")).orFail();
    }

    private static void makePrivate(Community of) {
        of.owner().api().update("PATCH", space(of), _ -> Map.of("visibility", "PRIVATE")).orFail();
    }

    private static String member(SignedIn member) {
        return space(community) + "/members/" + member.id();
    }

    private static String space(Community of) {
        return "/api/v1/spaces/" + of.spaceId();
    }
}
