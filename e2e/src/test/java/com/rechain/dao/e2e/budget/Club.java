package com.rechain.dao.e2e.budget;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** A private space with an open vote and a decided one. */
record Club(Community community, Vote open, Vote decided) {
    static Club of(int members) {
        Community community = Community.of(members);
        Vote open = community.openVote(Duration.ofDays(3));
        Vote decided = community.openVote(Duration.ofDays(3), Community.UNTIL_DECIDED);
        decided.cast(community.owner(), Vote.FOR).orFail();
        community.members().forEach(member -> decided.cast(member, Vote.FOR));
        decided.awaitState("COMPLETED");
        community
                .owner()
                .api()
                .update(
                        "PATCH",
                        "/api/v1/spaces/" + community.spaceId(),
                        _ -> Map.of("visibility", "PRIVATE"))
                .orFail();
        for (String path : List.of(open.path(), open.path() + "/tally")) {
            Waiting.until(() -> Platform.anyone().get(path).status(), status -> status == 404);
        }
        return new Club(community, open, decided);
    }

    SignedIn member(int number) {
        return community.members().get(number);
    }

    /** The ids of the space, its votes and its people. */
    List<UUID> ids() {
        return Stream.concat(
                        Stream.of(
                                community.spaceId(),
                                open.proposalId(),
                                decided.proposalId(),
                                community.owner().id()),
                        community.members().stream().map(SignedIn::id))
                .toList();
    }

    /** The path of a route of {@code perf/visits} in this space. */
    String path(String route) {
        return route.substring(route.indexOf('/'))
                .replace("{space}", community.spaceId().toString())
                .replace("{slug}", route.contains("{slug}") ? slug() : "")
                .replace(
                        "{proposal}",
                        (route.endsWith("/result") ? decided : open).proposalId().toString())
                .replace("{votes}", "id=" + open.proposalId() + "&id=" + decided.proposalId())
                .replace("{people}", "id=" + community.owner().id() + "&id=" + member(0).id());
    }

    /** The same in a step of the visit. */
    String path(String route, String step) {
        return path(
                step.equals("result")
                        ? route.replace("{proposal}", decided.proposalId().toString())
                        : route);
    }

    private String slug() {
        return community
                .owner()
                .api()
                .get("/api/v1/spaces/" + community.spaceId())
                .orFail()
                .text("slug");
    }

    static ApiClient withIdempotencyKey(SignedIn caller) {
        return caller.api().with("Idempotency-Key", UUID.randomUUID().toString());
    }
}
