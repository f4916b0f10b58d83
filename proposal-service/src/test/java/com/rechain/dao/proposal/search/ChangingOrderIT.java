package com.rechain.dao.proposal.search;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.aDraft;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.created;
import static com.rechain.dao.proposal.Fixture.draft;
import static com.rechain.dao.proposal.Fixture.inDays;
import static com.rechain.dao.proposal.Fixture.now;
import static com.rechain.dao.proposal.Fixture.publish;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.test.backing.PausedReplica;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.specification.RequestSpecification;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists show each proposal once, even if sort keys change while a user is turning pages. */
@QuarkusTest
class ChangingOrderIT {
    private static final int PROPOSALS_LISTED = 8;

    BackingServices backing;
    FakeUserService users;

    /** Changes a proposal so that it moves to the beginning of the list, or to its end. */
    private interface Change {
        void apply(String id, boolean toTheBeginning);
    }

    @ParameterizedTest
    @CsvSource({
        "endsAt, ''",
        "-endsAt, &state=PENDING",
        "endsAt, &label=roof",
        "-endsAt, &q=harbour library"
    })
    void aProposalWhoseVoteMovesItsEndIsListedOnce(String sort, String more) {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        List<String> ids = new ArrayList<>();
        for (int day = 1; day <= PROPOSALS_LISTED; day++) {
            ids.add(endingIn(day, space, author));
        }
        ids.forEach(id -> publish(author, UUID.fromString(id)));
        boolean descending = sort.startsWith("-");
        if (descending) {
            Collections.reverse(ids);
        }

        List<String> read =
                readWhile(
                        ids,
                        (id, toTheBeginning) ->
                                moveEnd(id, space, toTheBeginning == descending ? 100 : 0),
                        () -> given().header("Freshness-Token", now()),
                        "?limit=2&spaceId=" + space.id() + "&sort=" + sort + more);

        assertThat(read).isEqualTo(ids);
        assertThat(ListedProposals.ids(space, "&limit=100&sort=" + sort))
                .containsExactlyInAnyOrderElementsOf(ids)
                .isNotEqualTo(ids);
    }

    @ParameterizedTest
    @ValueSource(strings = {"newest", "oldest"})
    void aDraftThatIsPublishedIsListedOnceForItsAuthor(String sort) {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < PROPOSALS_LISTED; i++) {
            ids.add(aDraft(space.id(), author).toString());
        }
        if (sort.equals("newest")) {
            Collections.reverse(ids);
        }

        List<String> read =
                readWhile(
                        ids,
                        (id, _) -> publish(author, UUID.fromString(id)),
                        () -> as(author),
                        "?limit=2&authorId=me&sort=" + sort);

        assertThat(read).isEqualTo(ids);
    }

    @Test
    void aDraftWhoseEndIsEditedIsListedOnceForItsAuthor() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        List<String> ids = new ArrayList<>();
        for (int day = 1; day <= PROPOSALS_LISTED; day++) {
            ids.add(endingIn(day, space, author));
        }

        List<String> read =
                readWhile(
                        ids,
                        (id, toTheBeginning) ->
                                as(author)
                                        .header("If-Match", "*")
                                        .body(Map.of("endsAt", end(toTheBeginning ? 0 : 30)))
                                        .patch(PROPOSAL, id)
                                        .then()
                                        .statusCode(200),
                        () -> as(author),
                        "?limit=2&state=DRAFT&sort=endsAt");

        assertThat(read).isEqualTo(ids);
    }

    @Test
    void laterPagesAreAsFreshAsTheFirst() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        String first = endingIn(1, space, author);
        String second = endingIn(2, space, author);
        String third = endingIn(3, space, author);
        List.of(first, second, third).forEach(id -> publish(author, UUID.fromString(id)));
        String list = PROPOSALS + "?limit=2&sort=endsAt&spaceId=" + space.id();
        await().atMost(Duration.ofSeconds(60))
                .until(() -> given().get(list).path("nextCursor") != null);

        try (PausedReplica _ = new PausedReplica(backing)) {
            moveEnd(second, space, 0);
            JsonPath page = given().header("Freshness-Token", now()).get(list).jsonPath();

            // Without a token the response may come from the replica, which lacks the new end.
            String cursor = page.getString("nextCursor");
            JsonPath next = given().get(list + "&cursor=" + cursor).jsonPath();

            assertThat(page.getList("items.id")).isEqualTo(List.of(second, first));
            assertThat(next.getList("items.id")).isEqualTo(List.of(third));
        }
    }

    @Test
    void aCursorOfAnOlderVersionStillWorks() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        String first = endingIn(1, space, author);
        String second = endingIn(2, space, author);
        List.of(first, second).forEach(id -> publish(author, UUID.fromString(id)));
        Instant end =
                Instant.parse(
                        given().header("Freshness-Token", now())
                                .get(PROPOSAL, first)
                                .path("endsAt"));

        List<String> next =
                ListedProposals.ids(
                        space,
                        "&sort=endsAt&cursor="
                                + Cursor.encode("ENDS_FIRST", end, UUID.fromString(first)));

        assertThat(next).containsExactly(second);
    }

    /**
     * Reads the list page by page. After each page it moves two proposals: a listed one to the end
     * of the list, and the last one that was neither listed nor moved to the beginning.
     */
    private static List<String> readWhile(
            List<String> ids, Change change, Supplier<RequestSpecification> reader, String query) {
        List<String> read = new ArrayList<>();
        String cursor = "";
        for (int page = 1; cursor != null; page++) {
            JsonPath answer =
                    reader.get()
                            .get(PROPOSALS + query + cursor)
                            .then()
                            .statusCode(200)
                            .extract()
                            .jsonPath();
            read.addAll(answer.getList("items.id"));
            String next = answer.getString("nextCursor");
            if (next != null) {
                change.apply(read.get(page - 1), false);
                change.apply(ids.get(ids.size() - page), true);
            }
            cursor = next == null ? null : "&cursor=" + next;
        }
        return read;
    }

    private static String endingIn(int days, FakeSpace space, UUID author) {
        Map<String, Object> draft = draft(space.id());
        draft.put("endsAt", inDays(days).toString());
        draft.put("labels", List.of("roof"));
        return created(author, draft).toString();
    }

    private void moveEnd(String id, FakeSpace space, int days) {
        String end = end(days);
        new FakeServiceEvents()
                .windowMoved(
                        UUID.fromString(id),
                        space.id(),
                        Instant.parse(end),
                        "EXTENDED",
                        Instant.now().truncatedTo(ChronoUnit.MICROS));
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() ->
                        given().header("Freshness-Token", now())
                                .get(PROPOSAL, id)
                                .then()
                                .body("endsAt", equalTo(end)));
    }

    /** An end {@code days} and an hour from now. It is slightly different each time. */
    private static String end(int days) {
        return inDays(days).plus(1, ChronoUnit.HOURS).toString();
    }
}
