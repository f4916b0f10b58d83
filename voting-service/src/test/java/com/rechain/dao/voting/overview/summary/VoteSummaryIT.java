package com.rechain.dao.voting.overview.summary;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.test.statement.StatementsWithId;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** The summaries of several votes in one request. */
@QuarkusTest
class VoteSummaryIT {
    private static final String PATH = "/api/v1/vote-summaries";
    private static final String TWO_PEOPLE =
            "{\"quorum\":{\"base\":\"TURNOUT\",\"amount\":\"2\",\"comparison\":\"GE\"}}";

    FakeUserService users;

    @Inject Votes votes;
    @Inject MovableClock clock;

    private FakeSpace space;
    private VoterClient large;
    private VoterClient small;

    @BeforeEach
    void aSpaceOfThree() {
        space = users.aSpace();
        large = VoterClient.of(space.aMember(5));
        small = VoterClient.of(space.aMember(3));
        space.aMember(1);
    }

    @Test
    void runningVotesHaveTheFiguresOfTheirTallies() {
        Proposal basic = votes.open(running().ruledBy(TWO_PEOPLE));
        Proposal approval = votes.open(running().under(SystemName.APPROVAL, TWO_PEOPLE));
        Proposal untouched = votes.open(running());
        large.cast(basic, 2);
        small.cast(basic, 1);
        small.put(approval, "{\"choice\":[3]}").then().statusCode(201);

        Response summaries = find(small.with(), untouched, approval, basic);

        summaries
                .then()
                .statusCode(200)
                .header("Cache-Control", CacheControlValues.FOR_THE_CALLER)
                .body("items.proposalId", contains(idOf(untouched), idOf(approval), idOf(basic)))
                .body("items[0].authorId", equalTo(FakeProposalService.AUTHOR))
                .body("items.state", contains("ACTIVE", "ACTIVE", "ACTIVE"))
                .body("items.voted", contains(false, true, true))
                .body("items.standing.ballots", contains(0, 1, 2))
                .body("items.standing.voters", contains(3, 3, 3))
                .body("items.standing.quorum.reached", contains(true, false, true))
                .body("items[0].standing.leading", nullValue())
                .body("items[1].standing.leading", equalTo("Abstain"))
                .body("items[2].standing.leading", equalTo("Against"))
                .body("items[0].standing.shares", empty())
                .body("items[2].standing.shares", contains(375, 625, 0))
                .body("items[2].standing.winners", empty());
        assertThat(summaries.<Object>path("items[2].standing.quorum"))
                .isEqualTo(small.get("/tally", basic).<Object>path("quorum"));
    }

    @Test
    void aHiddenVoteTellsNothingUntilItHasAResult() {
        Proposal hidden = votes.open(endingSoon().ruledBy(TWO_PEOPLE).hidden());
        large.cast(hidden, 1);
        small.cast(hidden, 2);

        find(small.with(), hidden)
                .then()
                .body("items[0].hidden", equalTo(true))
                .body("items[0].voted", equalTo(true))
                .body("items[0].standing", nullValue());

        close(hidden);

        find(small.with(), hidden)
                .then()
                .body("items[0].hidden", equalTo(false))
                .body("items[0].standing.ballots", equalTo(2))
                .body("items[0].standing.voters", equalTo(3))
                .body("items[0].standing.quorum.measured", equalTo("2"))
                .body("items[0].standing.quorum.reached", equalTo(true))
                .body("items[0].standing.leading", equalTo("For"))
                .body("items[0].standing.shares", contains(625, 375, 0))
                .body("items[0].standing.winners", contains("For"));
    }

    @Test
    void aCanceledVoteHasNoStanding() {
        Proposal canceled = votes.open(running());
        small.cast(canceled, 1);

        votes.cancel(canceled);

        awaitState(canceled, "CANCELED");
        find(small.with(), canceled).then().body("items[0].standing", nullValue());
    }

    @Test
    void onlyMembersGetTheVotesOfAPrivateSpace() {
        FakeSpace club = users.aSpace("PRIVATE");
        VoterClient member = VoterClient.of(club.aMember(1));
        Proposal secret = votes.open(Proposal.running(club.id()));
        Proposal open = votes.open(running());
        member.cast(secret, 1);
        Votes.await(() -> find(given(), open).<List<Object>>path("items").size() == 1);

        find(member.with(), secret, open)
                .then()
                .header("Cache-Control", CacheControlValues.NO_STORE)
                .body("items.proposalId", contains(idOf(secret), idOf(open)));
        find(small.with(), secret, open).then().body("items.proposalId", contains(idOf(open)));
        find(given(), secret, open, running())
                .then()
                .header("Cache-Control", CacheControlValues.FOR_EVERYONE)
                .header("Cache-Tag", "space:" + space.id())
                .body("items.proposalId", contains(idOf(open)))
                .body("items.voted", contains(false));

        club.remove(member.userId());

        Votes.await(() -> find(member.with(), secret).<List<Object>>path("items").isEmpty());
    }

    @Test
    void anUnchangedAnswerIsNotSentAgain() {
        Proposal proposal = votes.open(running());
        small.cast(proposal, 1);
        String etag = find(small.with(), proposal).header("ETag");

        find(small.with().header("If-None-Match", etag), proposal).then().statusCode(304);
    }

    @Test
    @DisabledIfSystemProperty(
            named = "dao.backing",
            matches = "vitess",
            disabledReason = "the statements are not recorded there")
    void boxesCountersAndBallotsAreReadOnceForAllVotes() {
        Proposal first = votes.open(running());
        Proposal second = votes.open(running());
        small.cast(votes.open(running()), 1);

        List<String> statements =
                StatementsWithId.during(
                        second.id(),
                        () ->
                                find(small.with(), first, second)
                                        .then()
                                        .body("items.standing.ballots", contains(0, 0)));

        // Schedulers read single votes meanwhile.
        assertThat(statements)
                .filteredOn(statement -> statement.matches(".*proposal_id IN \\([^)]*,.*"))
                .hasSize(3);
    }

    @Test
    void idsMustBeValidAndAtMostFifty() {
        given().queryParam("id", Collections.nCopies(50, UUID.randomUUID()))
                .get(PATH)
                .then()
                .statusCode(200)
                .body("items", empty());
        given().queryParam("id", Collections.nCopies(51, UUID.randomUUID()))
                .get(PATH)
                .then()
                .statusCode(400)
                .body("detail", equalTo("id: send from 1 to 50 ids, not 51."));
        given().get(PATH).then().statusCode(400).body("code", equalTo("malformed-request"));
        given().queryParam("id", "harbour")
                .get(PATH)
                .then()
                .statusCode(400)
                .body("detail", equalTo("id: send the id of one proposal in each parameter."));
    }

    private Proposal running() {
        return Proposal.running(space.id());
    }

    private Proposal endingSoon() {
        Proposal proposal = running();
        return proposal.during(proposal.startsAt(), proposal.startsAt().plusSeconds(120));
    }

    private void close(Proposal proposal) {
        clock.stopAt(proposal.endsAt().plusSeconds(2));
        votes.close(proposal);
        awaitState(proposal, "SUCCEEDED");
    }

    private void awaitState(Proposal proposal, String state) {
        Votes.await(() -> state.equals(find(small.with(), proposal).path("items[0].state")));
    }

    private static Response find(RequestSpecification caller, Proposal... proposals) {
        return caller.queryParam("id", Arrays.stream(proposals).map(Proposal::id).toList())
                .get(PATH);
    }

    private static String idOf(Proposal proposal) {
        return proposal.id().toString();
    }
}
