package com.rechain.dao.perf.platform;

import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A space with members and open proposals for load tests, created through the public API. All names
 * begin with its slug.
 */
public record LoadTestSpace(ApiClient anonymous, String slug, SignedIn owner, UUID id) {
    /** The password of every account. A platform under load holds no secrets. */
    public static final String PASSWORD = "a password for load only";

    private static final String BODY =
            "Its body has a few sentences, as many proposals do. ".repeat(12);
    private static final Duration OPEN_LIMIT = Duration.ofMinutes(5);

    private static final Duration VOTING_PERIOD = Duration.ofHours(12);

    /** Creates a public space and its owner. */
    public static LoadTestSpace create(ApiClient anonymous, String slug, String name) {
        return create(anonymous, slug, Map.of("name", name));
    }

    /** Creates the space of an ERC-20 token, and waits until the token's holders are indexed. */
    public static LoadTestSpace createForToken(ApiClient anonymous, String slug, DemoToken token) {
        Map<String, ?> rule =
                Map.of(
                        "chainId",
                        LocalChain.ID,
                        "contract",
                        token.address(),
                        "delegation",
                        "TOKEN");
        LoadTestSpace space = create(anonymous, slug, Map.of("name", slug, "token", rule));
        String path = "/api/v1/chains/%d/tokens/%s".formatted(LocalChain.ID, token.address());
        ApiClient owner = space.owner.api();
        if (!Await.until(OPEN_LIMIT, () -> owner.get(path).text("state").equals("READY"))) {
            throw new IllegalStateException(
                    "the holders were not found: " + owner.get(path).body());
        }
        return space;
    }

    private static LoadTestSpace create(ApiClient anonymous, String slug, Map<String, ?> fields) {
        SignedIn owner = SignedIn.register(anonymous, slug + "-owner", PASSWORD);
        Map<String, Object> request = new HashMap<>(fields);
        request.putAll(Map.of("slug", slug, "about", "Load", "visibility", "PUBLIC"));
        Reply created = owner.api().post("/api/v1/spaces", request).orFail();
        return new LoadTestSpace(anonymous, slug, owner, UUID.fromString(created.text("id")));
    }

    /** The path of the list of its proposals. */
    public String proposalsPath() {
        return "/api/v1/proposals?spaceId=" + id;
    }

    /** Registers {@code count} members and lets them join. */
    public List<SignedIn> registerMembers(int count) {
        return Parallel.map(
                IntStream.range(0, count).boxed().toList(),
                number -> join(SignedIn.register(anonymous, handle(slug, number), PASSWORD)));
    }

    /** Adds already registered people to the space. */
    public void join(List<SignedIn> people) {
        Parallel.map(people, this::join);
    }

    public static String handle(String slug, int member) {
        return "%s-m%05d".formatted(slug, member);
    }

    /** The body of a request that signs a member in. */
    public static String credentials(String handle) {
        return "{\"email\":\"%s@example.org\",\"password\":\"%s\"}".formatted(handle, PASSWORD);
    }

    /** A draft of a vote that stays open longer than any load. The map is mutable. */
    public Map<String, Object> draft(String title) {
        Map<String, Object> draft = new HashMap<>();
        draft.put("spaceId", id);
        draft.put("title", title);
        draft.put("body", BODY);
        draft.put("system", "basic");
        draft.put("choices", List.of("For", "Against", "Abstain"));
        draft.put("endsAt", Instant.now().plus(VOTING_PERIOD).toString());
        return draft;
    }

    /** Opens {@code count} votes as the owner. */
    public List<UUID> openProposals(int count) {
        return openProposals(
                count, _ -> owner, n -> draft("Proposal number %d of the benchmark".formatted(n)));
    }

    /** Publishes {@code count} proposals and returns when all of them accept votes. */
    public List<UUID> openProposals(
            int count, IntFunction<SignedIn> author, IntFunction<Map<String, Object>> draft) {
        List<UUID> proposals =
                Parallel.map(
                        IntStream.range(0, count).boxed().toList(),
                        n -> publish(author.apply(n).api(), draft.apply(n)));
        for (UUID proposal : proposals) {
            if (!Await.until(OPEN_LIMIT, () -> takesVotes(proposal))) {
                throw new IllegalStateException("proposal %s did not open".formatted(proposal));
            }
        }
        return proposals;
    }

    /** Creates and publishes a proposal, without waiting for its vote to open. */
    public static UUID publish(ApiClient author, Object draft) {
        String id = author.post("/api/v1/proposals", draft).orFail().text("id");
        author.post("/api/v1/proposals/" + id + "/publish", Map.of()).orFail();
        return UUID.fromString(id);
    }

    /** Waits until a GET of {@code path} succeeds. */
    public static void awaitReadable(ApiClient reader, String path, Duration limit) {
        if (!Await.until(limit, () -> reader.get(path).succeeded())) {
            throw new IllegalStateException(
                    "%s cannot be read after %d s".formatted(path, limit.toSeconds()));
        }
    }

    private SignedIn join(SignedIn person) {
        person.api().post("/api/v1/spaces/" + id + "/join", Map.of()).orFail();
        return person;
    }

    private boolean takesVotes(UUID proposal) {
        return anonymous.get("/api/v1/proposals/" + proposal).text("state").equals("ACTIVE")
                && anonymous.get("/api/v1/proposals/" + proposal + "/tally").succeeded();
    }
}
