package com.rechain.dao.e2e.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.people.Assembly;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.perf.check.DataChecks;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.queries.QueryReview;
import com.rechain.dao.perf.seed.Seeding;
import com.rechain.dao.perf.seed.layout.SeedSize;
import com.rechain.dao.services.Schema;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Seeded data passes all checks and can be used like data that was created through the API. */
@Order(Integer.MAX_VALUE)
@Isolated("compares whole databases")
class SeedIT {
    private static final int USERS = 300;
    private static final SeedSize SIZE =
            new SeedSize(USERS, 240, 4_000, 200, 7, Instant.now().truncatedTo(ChronoUnit.DAYS));

    private static final String PAGES =
            """
            meetings/{canceled}
            meetings/{canceled}/floor
            meetings/{meeting}
            meetings/{meeting}/calendar
            meetings/{meeting}/floor
            meetings/{meeting}/floor/desk
            meetings/{meeting}/notice-delivery
            notifications
            proposals/moderation-log?spaceId={space}
            proposals/muted-members?spaceId={space}
            proposals/reports?spaceId={space}
            proposals/{proposal}
            proposals/{proposal}/comments
            proposals/{proposal}/execution
            spaces/{space}/auditor-links
            spaces/{space}/bans
            spaces/{space}/changes
            spaces/{space}/invitations
            spaces/{space}/join-requests
            spaces/{space}/settings
            spaces/{space}/trustees
            spaces/{space}/webhooks
            users/me/data
            """;

    private static PlatformDatabases target;

    @BeforeAll
    static void seed() throws Exception {
        target = new PlatformDatabases(Suite.get().backing(), Platform.url());
        new Seeding(target, System.out).seedAllTables(SIZE);
    }

    @Test
    void allChecksPassAlsoAfterAMeetingAndDuringASecretVote() {
        Community club = Community.of(2);
        SignedIn teller = club.members().getFirst();
        Assembly meeting =
                Assembly.noticed(
                        club,
                        List.of(teller.id()),
                        List.of(Map.of("title", "By name"), Map.of("title", "In an urn")));
        meeting.giveProxy(club.members().getLast(), teller).orFail();
        meeting.enter("IN", teller);
        List<?> named = List.of(Map.of("voterId", teller.id(), "choice", Vote.FOR));
        List<?> unnamed = List.of(Map.of("voterId", teller.id()));
        Map<String, ?> urn = Map.of("totals", List.of("1", "0", "0"), "blank", "1");
        countOnPaper(meeting, 0, teller, Map.of("version", 0, "rows", named));
        countOnPaper(meeting, 1, teller, Map.of("version", 0, "rows", unnamed, "urn", urn));
        club.openVote(Duration.ofHours(1), Community.SECRET);

        // Events of other tests may still be on their way between services.
        Waiting.until(this::holds, holds -> holds);
    }

    /** A vote that is entered afterwards has no countdown to wait for. */
    private static void countOnPaper(Assembly meeting, int index, SignedIn teller, Object sheet) {
        JsonNode item = meeting.item(index);
        JsonNode floor =
                meeting.act(
                        "/floor/votes",
                        Map.of(
                                "subjectId", item.path("id"),
                                "textHash", item.at("/text/hash"),
                                "heldAt",
                                        meeting.chair()
                                                .get(meeting.path("/floor"))
                                                .text("serverTime")));
        Vote vote =
                new Vote(
                        meeting.community(),
                        UUID.fromString(floor.at("/vote/proposalId").asText()));
        meeting.awaitSheet(vote);
        teller.api().put(meeting.sheet(vote), sheet).orFail();
        teller.api().post(meeting.sheet(vote) + "/handover", Map.of("version", 1)).orFail();
        meeting.chair().post(meeting.sheet(vote) + "/confirmation", Map.of("version", 1)).orFail();
        assertThat(vote.result().json().at("/result/eligible/present/voters").asInt()).isEqualTo(2);
    }

    private boolean holds() {
        try {
            return new DataChecks(target, System.out).run();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aSecondSeedIsRefused() {
        assertThatThrownBy(() -> new Seeding(target, System.out).seed(SIZE))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("seeded before");
    }

    @Test
    void aSeededMemberCanSignInAndVote() {
        SignedIn voter =
                SignedIn.signIn(Platform.anyone(), "seed-0000299@seed.example", Seeding.PASSWORD);
        String vote = "/api/v1/proposals/" + largest() + "/";
        long before = Platform.anyone().get(vote + "tally").json().path("ballots").asLong();
        boolean had = voter.api().get(vote + "ballot").succeeded();

        Reply receipt = voter.api().put(vote + "ballot", Map.of("choice", 2)).orFail();

        assertThat(receipt.text("choice")).isEqualTo("2");
        Waiting.until(
                () -> Platform.anyone().get(vote + "tally"),
                tally -> tally.json().path("ballots").asLong() == before + (had ? 0 : 1));
    }

    @Test
    void listsSearchAndResultsShowSeededData() {
        Reply found =
                Waiting.until(
                        () -> Platform.anyone().get("/api/v1/proposals?q=treasury&limit=100"),
                        reply -> reply.succeeded() && !reply.json().path("items").isEmpty());
        assertThat(found.body()).contains("treasury");
        Reply closed =
                Waiting.until(
                        () -> Platform.anyone().get("/api/v1/proposals?state=COMPLETED&limit=1"),
                        reply -> reply.succeeded() && !reply.json().path("items").isEmpty());
        String id = closed.json().at("/items/0/id").asText();
        Reply result = Platform.anyone().get("/api/v1/proposals/" + id + "/result").orFail();
        assertThat(result.text("outcome")).isEqualTo("SUCCEEDED");
    }

    @Test
    void theServicesCanReadTheRowsOfTemplates() {
        SignedIn owner =
                SignedIn.signIn(Platform.anyone(), "seed-0000000@seed.example", Seeding.PASSWORD);
        Map<String, String> ids = new HashMap<>();
        ids.put("{space}", spaceOfAll());
        ids.put("{proposal}", largest());
        JsonNode meetings =
                owner.api().get("/api/v1/meetings?spaceId=" + spaceOfAll()).orFail().json();
        assertThat(meetings.path("items").findValuesAsText("state"))
                .containsExactly("CANCELED", "CANCELED", "NOTICED");
        ids.put("{canceled}", meetings.at("/items/0/id").asText());
        ids.put("{meeting}", meetings.at("/items/2/id").asText());

        assertThat(PAGES.lines())
                .allSatisfy(page -> {
                    String path = page;
                    for (Map.Entry<String, String> id : ids.entrySet()) {
                        path = path.replace(id.getKey(), id.getValue());
                    }
                    owner.api().get("/api/v1/" + path).orFail();
                });
    }

    @Test
    void theSequencerLogsTheSeededRecords() {
        String logged =
                """
                SELECT COUNT(*) FROM log_record r JOIN log_entry e USING (proposal_id, record_hash)
                WHERE r.document LIKE '{"salt":%'\
                """;

        Waiting.until(
                () -> target.sql(Schema.VOTING).queryLong(logged),
                count -> count == SIZE.proposals() / 10);
    }

    @Test
    void aChangedCounterIsReported() throws SQLException {
        String counter =
                "UPDATE tally_counter SET weight = weight %s 1 ORDER BY proposal_id, choice LIMIT 1";
        try (Connection voting = target.primary(Schema.VOTING);
                Statement statement = voting.createStatement()) {
            statement.executeUpdate(counter.formatted("+"));
            ByteArrayOutputStream said = new ByteArrayOutputStream();

            boolean holds;
            try (PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8)) {
                holds = new DataChecks(target, out).run();
            } finally {
                statement.executeUpdate(counter.formatted("-"));
            }

            assertThat(holds).isFalse();
            assertThat(said.toString(StandardCharsets.UTF_8))
                    .contains("BROKEN")
                    .contains("the counters of every vote equal a recount: 1 wrong");
        }
    }

    /** Only checks that every statement runs. Its plan means nothing on so little data. */
    @Test
    void everyStatementOfTheServicesRuns() throws SQLException {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8)) {
            QueryReview.in(DaoRoot.path(), out).run(target);
        }

        assertThat(said.toString(StandardCharsets.UTF_8))
                .contains("user-service", "proposal-service", "voting-service")
                .contains("notification-service", "media-service", "unused?")
                .doesNotContainPattern("(?m)^FAILED");
    }

    private static String largest() {
        return Waiting.until(
                        () ->
                                Platform.anyone()
                                        .get("/api/v1/proposals?limit=1&spaceId=" + spaceOfAll()),
                        reply -> reply.succeeded() && !reply.json().path("items").isEmpty())
                .json()
                .at("/items/0/id")
                .asText();
    }

    private static String spaceOfAll() {
        return Platform.anyone().get("/api/v1/spaces/seed-all").orFail().text("id");
    }
}
