package com.rechain.dao.e2e.people;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A meeting with two motions, each decided by one vote, and with a quorum that one member meets or
 * misses. Of eight members, one stays away, two vote on paper, and one gives a proxy if it is held
 * in a hall. All play their parts as far as they can, whatever one of them does in between.
 */
final class CloseMeeting {
    static final int ITEMS = 2;

    enum Role {
        CHAIR,
        SECRETARY,
        TELLER,
        MODERATOR,
        ADMIN
    }

    /** The moments of a vote. A postal one has no {@code BEFORE} and no {@code AFTER}. */
    enum Stage {
        BEFORE,
        OPEN,
        CLOSED,
        HANDED_OVER,
        AFTER
    }

    final Random random;
    final Community club = Community.of(7);
    final SignedIn absent = club.members().get(4);
    final SignedIn giver = club.members().get(5);
    final List<SignedIn> onPaper = List.of(person(Role.MODERATOR), club.members().get(6));
    final List<SignedIn> online =
            Stream.of(Role.CHAIR, Role.SECRETARY, Role.TELLER, Role.ADMIN)
                    .map(this::person)
                    .toList();
    final List<SignedIn> present = Stream.concat(online.stream(), onPaper.stream()).toList();

    private final boolean isPostal;
    private final boolean hasQuorum;
    private final List<SignedIn> honestOfficers;
    private final SignedIn holder;
    private final List<Map<SignedIn, Integer>> choices;
    private final Assembly assembly;
    private final List<String> noticedTexts;

    /**
     * Sends the notice. The two officers who fill in the sheets are others than {@code suspect}.
     */
    CloseMeeting(Random random, boolean isPostal, Role suspect) {
        this.random = random;
        this.isPostal = isPostal;
        hasQuorum = random.nextInt(4) > 0;
        honestOfficers =
                Stream.of(Role.CHAIR, Role.SECRETARY, Role.TELLER)
                        .filter(role -> role != suspect)
                        .map(this::person)
                        .toList();
        holder = anyOf(present);
        choices = Stream.generate(this::fourToThree).limit(ITEMS).toList();
        club.owner()
                .api()
                .put(memberPath(person(Role.MODERATOR)), Map.of("role", "MODERATOR"))
                .orFail();
        assembly = notice();
        noticedTexts =
                IntStream.range(0, ITEMS)
                        .mapToObj(index -> item(index).at("/text/hash").asText())
                        .toList();
    }

    SignedIn person(Role role) {
        return role == Role.ADMIN ? club.owner() : club.members().get(role.ordinal());
    }

    <T> T anyOf(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }

    String path(String below) {
        return assembly.path(below);
    }

    String memberPath(SignedIn member) {
        return "/api/v1/spaces/%s/members/%s".formatted(club.spaceId(), member.id());
    }

    JsonNode item(int index) {
        return assembly.item(index);
    }

    /** The last vote on an item. */
    Optional<Vote> vote(int index) {
        return item(index)
                .path("votes")
                .valueStream()
                .reduce((_, last) -> last)
                .map(last -> new Vote(club, UUID.fromString(last.path("proposalId").asText())));
    }

    String sheetPath(int index) {
        return assembly.sheet(vote(index).orElseThrow());
    }

    JsonNode sheet(int index) {
        return assembly.chair().get(sheetPath(index)).orFail().json();
    }

    /** Asks to open a vote on the item's present text. */
    Reply open(SignedIn by, int index, Map<String, ?> more) {
        JsonNode item = item(index);
        Map<String, Object> opening = new HashMap<>(more);
        opening.putAll(Map.of("subjectId", item.path("id"), "textHash", item.at("/text/hash")));
        return by.api().post(path("/floor/votes"), opening);
    }

    /** Each item's text with its outcome, if all are honest. */
    List<String> honestDecisions() {
        return IntStream.range(0, ITEMS)
                .mapToObj(index -> {
                    boolean passes =
                            Collections.frequency(choices.get(index).values(), Vote.FOR) == 4;
                    return noticedTexts.get(index)
                            + (!hasQuorum ? " NO_QUORUM" : passes ? " SUCCEEDED" : " DEFEATED");
                })
                .toList();
    }

    /** Each item's text with the outcome of its last vote. */
    List<String> decisions() {
        return assembly.chair()
                .get(path(""))
                .orFail()
                .json()
                .path("items")
                .valueStream()
                .map(item ->
                        item.at("/text/hash").asText()
                                + " "
                                + item.path("votes")
                                        .path(item.path("votes").size() - 1)
                                        .path("outcome")
                                        .asText())
                .toList();
    }

    /**
     * Holds the meeting, and returns its archive. {@code meddle} runs at each stage of each item.
     */
    byte[] hold(BiConsumer<Stage, Integer> meddle) {
        if (isPostal) {
            IntStream.range(0, ITEMS).forEach(index -> castOnline(index, meddle));
            IntStream.range(0, ITEMS).forEach(index -> countPaper(index, meddle));
        } else {
            assembly.giveProxy(giver, holder).orFail();
            present.forEach(this::enter);
            IntStream.range(0, ITEMS).forEach(index -> holdInTheHall(index, meddle));
        }
        Waiting.until(
                () -> person(Role.CHAIR).api().post(path("/floor/finish"), Map.of()).orFail(),
                Reply::succeeded);
        return Waiting.until(() -> Download.of(path("/floor/archive")), _ -> true).file();
    }

    /** Waits until the item's last vote is in one of these phases, and returns that. */
    String await(int index, String... phases) {
        String id = vote(index).orElseThrow().proposalId().toString();
        return Waiting.until(
                () ->
                        floor().path("votes")
                                .valueStream()
                                .filter(vote -> vote.path("proposalId").asText().equals(id))
                                .findFirst()
                                .orElseThrow()
                                .path("phase")
                                .asText(),
                List.of(phases)::contains);
    }

    private void enter(SignedIn member) {
        honestOfficers
                .getFirst()
                .api()
                .post(path("/floor/journal"), Map.of("kind", "IN", "memberId", member.id()))
                .orFail();
    }

    private void holdInTheHall(int index, BiConsumer<Stage, Integer> meddle) {
        meddle.accept(Stage.BEFORE, index);
        if (vote(index).isEmpty() && !succeeds(open(person(Role.CHAIR), index, Map.of()))) {
            return;
        }
        castOnline(index, meddle);
        succeeds(
                person(Role.CHAIR)
                        .api()
                        .post(
                                vote(index).orElseThrow().path() + "/close",
                                Map.of("paper", floor().at("/vote/paper").asBoolean())));
        countPaper(index, meddle);
        meddle.accept(Stage.AFTER, index);
    }

    /** If the chair has closed early, only the first member is quick enough. */
    private void castOnline(int index, BiConsumer<Stage, Integer> meddle) {
        await(index, "ACTIVE", "PAPER", "CLOSED");
        meddle.accept(Stage.OPEN, index);
        Vote vote = vote(index).orElseThrow();
        JsonNode shown = floor().path("vote");
        Stream.concat(online.stream(), isPostal ? Stream.of(giver) : Stream.empty())
                .limit(
                        shown.path("closing").asBoolean() && shown.path("paper").asBoolean()
                                ? 1
                                : Long.MAX_VALUE)
                .forEach(voter -> succeeds(vote.cast(voter, choices.get(index).get(voter))));
    }

    /** The tellers restore a choice that the sheet shows as changed, but overlook a removed row. */
    private void countPaper(int index, BiConsumer<Stage, Integer> meddle) {
        await(index, "PAPER", "CLOSED", "CANCELED");
        meddle.accept(Stage.CLOSED, index);
        if (sheet(index).path("awaited").asBoolean()) {
            handOver(index);
            meddle.accept(Stage.HANDED_OVER, index);
        }
        if (sheet(index).path("corrections").findValuesAsText("removed").contains("false")) {
            handOver(index);
        }
        JsonNode sheet = sheet(index);
        if (sheet.path("awaited").asBoolean()) {
            Map<String, ?> seen = Map.of("version", sheet.path("version"));
            honestOfficers.getFirst().api().post(sheetPath(index) + "/handover", seen).orFail();
            honestOfficers.get(1).api().post(sheetPath(index) + "/confirmation", seen).orFail();
        }
        await(index, "CLOSED", "CANCELED");
    }

    private void handOver(int index) {
        JsonNode sheet = sheet(index);
        List<String> missing = sheet.path("missing").findValuesAsText("voterId");
        List<?> rows =
                onPaper.stream()
                        .filter(voter -> missing.contains(voter.id().toString()))
                        .map(voter ->
                                Map.of(
                                        "voterId",
                                        voter.id(),
                                        "choice",
                                        choices.get(index).get(voter)))
                        .toList();
        ApiClient teller = honestOfficers.getFirst().api();
        JsonNode saved =
                teller.put(sheetPath(index), Map.of("version", sheet.path("version"), "rows", rows))
                        .orFail()
                        .json();
        teller.post(sheetPath(index) + "/handover", Map.of("version", saved.path("version")))
                .orFail();
    }

    private JsonNode floor() {
        return assembly.chair().get(path("/floor")).orFail().json();
    }

    /** A request may be refused, but must not fail. */
    static boolean succeeds(Reply reply) {
        return !Set.of(403, 409).contains(reply.status()) && reply.orFail().succeeded();
    }

    private Map<SignedIn, Integer> fourToThree() {
        Map<SignedIn, Integer> drawn = new HashMap<>();
        do {
            present.forEach(
                    voter -> drawn.put(voter, random.nextBoolean() ? Vote.FOR : Vote.AGAINST));
            drawn.put(giver, drawn.get(holder));
        } while (!Set.of(3, 4).contains(Collections.frequency(drawn.values(), Vote.FOR)));
        return drawn;
    }

    private Assembly notice() {
        Map<String, Object> draft =
                new HashMap<>(
                        isPostal
                                ? Map.of(
                                        "form",
                                        "POSTAL",
                                        "endsAt",
                                        Instant.now()
                                                .plus(Community.SHORT.multipliedBy(3))
                                                .toString())
                                : Map.of(
                                        "form",
                                        "HALL",
                                        "place",
                                        "The boathouse",
                                        "startsAt",
                                        Instant.now().toString()));
        draft.putAll(
                Map.of(
                        "spaceId", club.spaceId(),
                        "title", "General meeting",
                        "paper", true,
                        "quorum", Assembly.atLeast("PRESENT", hasQuorum ? 7 : 8, 8),
                        "officers", officers(person(Role.TELLER)),
                        "items",
                                List.of(
                                        Map.of("title", "Sell the boathouse"),
                                        Map.of("title", "Raise the fee"))));
        Assembly noticed =
                new Assembly(
                        club,
                        UUID.fromString(
                                club.owner()
                                        .api()
                                        .post("/api/v1/meetings", draft)
                                        .orFail()
                                        .text("id")));
        noticed.act("/notice", Map.of());
        return noticed;
    }

    Map<String, ?> officers(SignedIn... tellers) {
        return Map.of(
                "chairId", person(Role.CHAIR).id(),
                "secretaryId", person(Role.SECRETARY).id(),
                "tellerIds", Stream.of(tellers).map(SignedIn::id).toList());
    }
}
