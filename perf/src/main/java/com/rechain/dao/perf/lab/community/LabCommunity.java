package com.rechain.dao.perf.lab.community;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.perf.platform.LoadTestSpace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The space that the load tests use, with its members and open proposals. It is created before
 * anything is measured.
 */
public final class LabCommunity {
    private static final Duration TOKEN_AGE = Duration.ofMinutes(4);

    private final ApiClient anonymous;
    private final LoadTestSpace space;
    private final List<SignedIn> members = new ArrayList<>();
    private Instant signedIn = Instant.EPOCH;

    private LabCommunity(ApiClient anonymous, LoadTestSpace space) {
        this.anonymous = anonymous;
        this.space = space;
    }

    /** Creates a space with {@code voters} members; all names begin with {@code prefix}. */
    public static LabCommunity create(ApiClient anonymous, String prefix, int voters) {
        LoadTestSpace space = LoadTestSpace.create(anonymous, prefix, "Load lab " + prefix);
        LabCommunity community = new LabCommunity(anonymous, space);
        community.members.addAll(space.registerMembers(voters));
        community.signedIn = Instant.now();
        return community;
    }

    public UUID space() {
        return space.id();
    }

    /**
     * Creates another space, which the first {@code count} members join. Each upload test needs its
     * own, because a space has a storage quota.
     */
    public UUID createAnotherSpace(String slug, int count) {
        voters(count);
        LoadTestSpace another = LoadTestSpace.create(anonymous, slug, "Load lab " + slug);
        another.join(members.subList(0, count));
        return another.id();
    }

    /** Returns {@code count} members, signing all in again if their access tokens are old. */
    public List<Voter> voters(int count) {
        if (Duration.between(signedIn, Instant.now()).compareTo(TOKEN_AGE) > 0) {
            List<SignedIn> renewed =
                    Parallel.map(
                            members,
                            member ->
                                    SignedIn.signIn(
                                            anonymous,
                                            member.handle() + "@example.org",
                                            LoadTestSpace.PASSWORD));
            members.clear();
            members.addAll(renewed);
            signedIn = Instant.now();
        }
        return members.subList(0, count).stream()
                .map(member -> new Voter(member.id(), member.accessToken()))
                .toList();
    }

    /**
     * Starts a session for each of the first {@code count} members, and completes a vote in a new
     * space.
     */
    public VisitData prepareVisits(String slug, int count) {
        LoadTestSpace small = LoadTestSpace.create(anonymous, slug, "Load lab " + slug);
        Map<String, Object> draft = small.draft("A vote that is decided");
        // With these rules, the ballot of the only member ends the vote.
        draft.put(
                "rules",
                Map.of(
                        "changeOfVote",
                        "NONE",
                        "delegation",
                        Map.of("depth", "0"),
                        "ending",
                        Map.of("early", true)));
        UUID decided = small.openProposals(1, _ -> small.owner(), _ -> draft).getFirst();
        cast(new Voter(small.owner().id(), small.owner().accessToken()), decided);
        LoadTestSpace.awaitReadable(
                anonymous, "/api/v1/proposals/" + decided + "/result", Duration.ofMinutes(2));
        List<String> cookies = Parallel.map(members.subList(0, count), this::signInForCookie);
        return new VisitData(space.slug(), decided, cookies);
    }

    private String signInForCookie(SignedIn member) {
        return anonymous
                .post("/api/v1/auth/login", LoadTestSpace.credentials(member.handle()))
                .orFail()
                .headers()
                .allValues("Set-Cookie")
                .stream()
                .map(cookie -> cookie.split(";", 2)[0])
                .collect(Collectors.joining("; "));
    }

    /** Publishes {@code count} proposals and returns when all of them accept votes. */
    public List<UUID> openProposals(int count, String topic) {
        return space.openProposals(
                count,
                number -> members.get(number % members.size()),
                number -> draft(number, topic));
    }

    /** Casts {@code count} votes on proposals that no test uses. */
    public void castPriorVotes(int count, int voters) {
        List<Voter> casting = voters(voters);
        List<UUID> proposals = openProposals((count + voters - 1) / voters, "Earlier votes");
        Parallel.map(
                IntStream.range(0, count).boxed().toList(),
                n -> cast(casting.get(n % voters), proposals.get(n / voters)));
    }

    private Map<String, Object> draft(int number, String topic) {
        Map<String, Object> draft = space.draft("%s, number %d".formatted(topic, number));
        draft.put("labels", List.of("lab", "part-" + number % 5));
        return draft;
    }

    private int cast(Voter voter, UUID proposal) {
        return anonymous
                .as(voter.token())
                .put("/api/v1/proposals/" + proposal + "/ballot", Map.of("choice", 1))
                .orFail()
                .status();
    }
}
