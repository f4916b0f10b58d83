package com.rechain.dao.voting.overview.myvotes;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.lease.PagePartCacheRules;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.time.Micros;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Tests what awaits a person's vote, and on what they have voted, over all spaces. */
@QuarkusTest
class MyVotesIT {
    private static final String PENDING = "/api/v1/users/me/pending-votes";
    private static final String VOTES = "/api/v1/users/me/votes";

    private static final String OVERVIEW = "/api/v1/users/me/vote-overview";
    private static final String OTHER_VOTE =
            "INSERT INTO box (proposal_id, space_id, choices, rules, rules_hash, starts_at, ends_at, state, published_at) VALUES (?, ?, '', '', '', ?, ?, 'OPEN', ?)";

    private static final String OTHER_ELECTORATE =
            "INSERT INTO electorate (proposal_id, space_id, taken_at, state, next_attempt_at) VALUES (?, ?, ?, 'READY', ?)";

    private static final String OTHER_BALLOT =
            "INSERT INTO ballot (proposal_id, voter_id, revision, choice, weight, ballot_hash, cast_at) VALUES (?, ?, 1, '1', 1, '', ?)";

    FakeUserService users;
    @Inject Primary primary;

    @Inject Votes votes;
    @Inject Ledger ledger;

    @Test
    void theOverviewHasAllMyListsAndTheirSummaries() {
        FakeSpace space = users.aSpace();
        space.aMember(1);
        Proposal before = votes.open(Proposal.running(space.id()));
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal cast = votes.open(Proposal.running(space.id()));
        Proposal waiting = votes.open(Proposal.running(space.id()));
        voter.cast(cast, 1).then().statusCode(201);
        awaitPending(voter, waiting);

        JsonPath overview = voter.with().get(OVERVIEW).jsonPath();

        assertThat(overview.getList("pending.items.proposalId")).isEqualTo(ids(waiting));
        assertThat(overview.getList("voted.proposalId")).isEqualTo(ids(cast));
        assertThat(overview.getList("ineligible.proposalId")).isEqualTo(ids(before));
        assertThat(overview.getList("summaries.proposalId")).isEqualTo(ids(waiting, cast));
        assertThat(overview.getList("summaries.voted")).isEqualTo(List.of(false, true));
        given().get(OVERVIEW).then().statusCode(401);
    }

    @Test
    void theOverviewGoesOnWithoutUserService() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal waiting = votes.open(Proposal.running(space.id()));
        awaitPending(voter, waiting);

        users.startOutage();
        try {
            voter.with()
                    .get(OVERVIEW)
                    .then()
                    .statusCode(200)
                    .body("pending.items.proposalId", equalTo(ids(waiting)))
                    .body("ineligible", nullValue());
        } finally {
            users.clearFaults();
        }
    }

    @Test
    void theStatusOfMyBallotIsNoErrorBeforeIVoteOrIfICannot() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        VoterClient stranger = VoterClient.of(users.aSpace().aMember(1));
        Proposal proposal = votes.open(Proposal.running(space.id()));

        stranger.get("/ballot/status", proposal)
                .then()
                .statusCode(200)
                .body("voter", nullValue())
                .body("ballot", nullValue());
        voter.get("/ballot/status", proposal)
                .then()
                .statusCode(200)
                .body("voter.weight", equalTo("5"))
                .body("ballot", nullValue());
        voter.cast(proposal, 2).then().statusCode(201);

        voter.get("/ballot/status", proposal)
                .then()
                .header("Cache-Control", CacheControlValues.NO_STORE)
                .body("ballot.choice", equalTo(2));
    }

    @Test
    @DisabledIfSystemProperty(
            named = "dao.backing",
            matches = "vitess",
            disabledReason = "it does not count the rows of a session")
    void theOpenVotesOfOtherSpacesAndMyEarlierBallotsAreNotRead() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(1));
        Proposal mine = votes.open(Proposal.running(space.id()));
        awaitPending(voter, mine);

        long read =
                primary.call(connection -> {
                    connection.setAutoCommit(false);
                    try {
                        for (int i = 0; i < 300; i++) {
                            Sql.of(OTHER_VOTE)
                                    .with(
                                            Ids.next(),
                                            Ids.next(),
                                            mine.startsAt(),
                                            mine.endsAt().minusSeconds(1),
                                            mine.startsAt())
                                    .update(connection);
                        }
                        for (int i = 0; i < 25; i++) {
                            Sql.of(OTHER_BALLOT, Ids.next(), voter.userId(), mine.startsAt())
                                    .update(connection);
                        }
                        long before = rowsRead(connection);
                        assertThat(
                                        OpenVoteRows.pending(
                                                connection,
                                                voter.userId(),
                                                List.of(mine.spaceId()),
                                                OpenVoteRows.Position.after(null, mine.startsAt()),
                                                21))
                                .hasSize(1);
                        return rowsRead(connection) - before;
                    } finally {
                        connection.rollback();
                    }
                });

        assertThat(read).isLessThan(20);
    }

    private static long rowsRead(Connection connection) throws SQLException {
        return Sql.of("SHOW SESSION STATUS LIKE 'Handler_read_next'")
                .first(connection, row -> row.getLong(2))
                .orElseThrow();
    }

    @Test
    void theVoteThatEndsFirstIsAtTheTopUntilIVote() {
        FakeSpace coop = users.aSpace();
        FakeSpace club = users.aSpace("PRIVATE");
        VoterClient voter = VoterClient.of(coop.aMember(5));
        club.add(voter.userId(), "MEMBER", BigInteger.TWO);
        Proposal later = votes.open(Proposal.running(coop.id()));
        Proposal sooner = votes.open(endingEarlier(Proposal.running(club.id())));
        votes.open(Proposal.running(users.aSpace().id()));

        awaitPending(voter, sooner, later);
        JsonPath list = voter.with().get(PENDING).jsonPath();
        assertThat(list.getString("items[0].title")).isEqualTo("A title");
        assertThat(list.getString("items[0].spaceId")).isEqualTo(club.id().toString());
        assertThat(list.getList("items.weight")).isEqualTo(List.of("2", "5"));

        voter.cast(sooner, 1).then().statusCode(201);

        awaitPending(voter, later);
    }

    @Test
    void pagesFollowEachOther() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(1));
        Proposal last = votes.open(Proposal.running(space.id()));
        Proposal first = votes.open(endingEarlier(Proposal.running(space.id())));
        awaitPending(voter, first, last);

        JsonPath page = voter.with().get(PENDING + "?limit=1").jsonPath();
        JsonPath next =
                voter.with()
                        .get(PENDING + "?limit=1&cursor=" + page.getString("nextCursor"))
                        .jsonPath();

        assertThat(page.getList("items.proposalId")).isEqualTo(ids(first));
        assertThat(next.getList("items.proposalId")).isEqualTo(ids(last));
        assertThat(next.getString("nextCursor")).isNull();
        voter.with().get(PENDING + "?cursor=zzz").then().statusCode(400);
        voter.with().get(PENDING + "?limit=0").then().statusCode(400);
    }

    @Test
    void votesOfAPrivateSpaceThatILeftAreHidden() {
        FakeSpace space = users.aSpace("PRIVATE");
        VoterClient voter = VoterClient.of(space.aMember(1));
        awaitPending(voter, votes.open(Proposal.running(space.id())));

        space.remove(voter.userId());

        awaitPending(voter);
    }

    @Test
    void aCanceledVoteAwaitsNoBallot() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(1));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        awaitPending(voter, proposal);

        votes.cancel(proposal);

        awaitPending(voter);
    }

    @Test
    void myVotesHaveTitlesAndChoicesInWords() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(1));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        String seen = voter.cast(proposal, 2).header("Freshness-Token");

        voter.with()
                .header("Freshness-Token", seen)
                .get(VOTES)
                .then()
                .statusCode(200)
                .body("items.size()", equalTo(1))
                .body("items[0].proposalId", equalTo(proposal.id().toString()))
                .body("items[0].title", equalTo("A title"))
                .body("items[0].choice", equalTo(2))
                .body("items[0].choiceText", equalTo("Against"))
                .body("items[0].state", equalTo("ACTIVE"));
    }

    @Test
    void aTitleThatAnOlderReleaseDidNotStoreIsFoundAndKept() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(1));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        voter.cast(proposal, 1).then().statusCode(201);
        ledger.tamper("UPDATE box SET title = NULL WHERE proposal_id = ?", proposal.id());
        String title = "Title of " + proposal.id();

        Votes.await(
                () -> title.equals(voter.with().get(VOTES).jsonPath().getString("items[0].title")));

        assertThat(ledger.title(proposal.id())).isEqualTo(title);
    }

    @Test
    void theOverviewHasTheSameOrderAsTheListsHoweverManyVotesAreOpen() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(1));
        Proposal later = votes.open(Proposal.running(space.id()));
        Proposal sooner = votes.open(endingEarlier(Proposal.running(space.id())));
        Proposal first = votes.open(Proposal.running(space.id()));
        Proposal second = votes.open(Proposal.running(space.id()));
        voter.cast(second, 1).then().statusCode(201);
        voter.cast(first, 1).then().statusCode(201);
        awaitPending(voter, sooner, later);
        JsonPath few = voter.with().get(OVERVIEW).jsonPath();

        List<UUID> others = Stream.generate(Ids::next).limit(OverviewRows.MAX_OPEN).toList();
        primary.call(connection -> {
            for (UUID id : others) {
                Instant end = sooner.endsAt().minusSeconds(1);
                Sql.of(OTHER_VOTE, id, space.id(), later.startsAt(), end, later.startsAt())
                        .update(connection);
                Sql.of(OTHER_ELECTORATE, id, space.id(), end, end).update(connection);
            }
            return null;
        });
        try {
            String now = "voting-service=" + Micros.of(Instant.now());
            JsonPath many = voter.with().header("Freshness-Token", now).get(OVERVIEW).jsonPath();

            for (JsonPath overview : List.of(few, many)) {
                assertThat(overview.getList("pending.items.proposalId"))
                        .isEqualTo(ids(sooner, later));
                assertThat(overview.getList("voted.proposalId")).isEqualTo(ids(first, second));
            }
            assertThat(many.getList("ineligible")).hasSize(20);
        } finally {
            // One by one, because a transaction stays within a shard.
            for (UUID id : others) {
                ledger.tamper("UPDATE box SET state = 'CANCELED' WHERE proposal_id = ?", id);
            }
        }
    }

    @Test
    void theStartPageGetsAllOpenVotesAndFiveOthers() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(1));
        List<Proposal> all =
                Stream.generate(() -> votes.open(Proposal.running(space.id()))).limit(7).toList();
        all.forEach(proposal -> voter.cast(proposal, 1).then().statusCode(201));
        for (Proposal canceled : all.subList(1, 7)) {
            ledger.tamper("UPDATE box SET state = 'CANCELED' WHERE proposal_id = ?", canceled.id());
        }
        Votes.await(() ->
                !voter.with().get(VOTES).jsonPath().getString("items[0].state").equals("ACTIVE"));

        JsonPath part =
                voter.with().header(PagePartCacheRules.HEADER, "true").get(OVERVIEW).jsonPath();

        assertThat(part.getList("voted.proposalId"))
                .isEqualTo(
                        ids(
                                all.get(6),
                                all.get(5),
                                all.get(4),
                                all.get(3),
                                all.get(2),
                                all.get(0)));
        assertThat(voter.with().get(OVERVIEW).jsonPath().getList("voted")).hasSize(7);
    }

    @Test
    void aProposalThatWasStoppedAfterItsResultSaysSo() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(1));
        for (String type : List.of("proposal.vetoed.v1", "proposal.canceled.v1")) {
            Proposal vote = votes.open(Proposal.running(space.id()));
            voter.cast(vote, 1).then().statusCode(201);
            ledger.tamper(
                    "UPDATE box SET state = 'CLOSED', outcome = 'SUCCEEDED' WHERE proposal_id = ?",
                    vote.id());
            votes.dispatch(type, vote.id(), "{\"proposalId\":\"%s\"}".formatted(vote.id()));
        }

        List<String> stopped = List.of("CANCELED", "VETOED");
        Votes.await(() -> stopped.equals(voter.with().get(VOTES).path("items.stoppedAs")));
        voter.with().get(OVERVIEW).then().body("voted.stoppedAs", equalTo(stopped));
    }

    @Test
    void onlySignedInPeopleHaveVotes() {
        given().get(PENDING).then().statusCode(401);
        given().get(VOTES).then().statusCode(401);
    }

    private static Proposal endingEarlier(Proposal proposal) {
        return proposal.during(proposal.startsAt(), proposal.endsAt().minusSeconds(60));
    }

    private static void awaitPending(VoterClient voter, Proposal... expected) {
        Votes.await(() ->
                ids(expected)
                        .equals(voter.with().get(PENDING).jsonPath().getList("items.proposalId")));
    }

    private static List<String> ids(Proposal... proposals) {
        return List.of(proposals).stream().map(proposal -> proposal.id().toString()).toList();
    }
}
