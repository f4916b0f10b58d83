package com.rechain.dao.voting.overview.voters;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Other services learn who has not voted. */
@QuarkusTest
class MissingVotersIT {
    FakeUserService users;
    BackingServices backing;

    @Inject Votes votes;

    @Test
    void allWhoCanVoteAndHaveNotAreListedInPages() {
        FakeSpace space = users.aSpace();
        VoterClient voted = VoterClient.of(space.aMember(1));
        List<String> missing =
                Stream.of(space.aMember(1), space.aMember(2), space.aMember(3))
                        .map(UUID::toString)
                        .sorted()
                        .toList();
        Proposal proposal = votes.open(Proposal.running(space.id()));
        voted.cast(proposal, 1).then().statusCode(201);

        List<String> listed = new ArrayList<>();
        String after = "";
        do {
            Response page = missing(proposal, "?limit=2" + after);
            listed.addAll(page.jsonPath().getList("voters"));
            after = page.path("next") == null ? null : "&after=" + page.path("next");
        } while (after != null);

        assertThat(listed).isEqualTo(missing);
    }

    @Test
    void ofSomePeopleThoseAreMissingWhoCanVoteAndHaveNot() {
        FakeSpace space = users.aSpace();
        UUID voted = space.aMember(1);
        UUID missing = space.aMember(1);
        space.aMember(1);
        Proposal proposal = votes.open(Proposal.running(space.id()));
        VoterClient.of(voted).cast(proposal, 1).then().statusCode(201);

        given().header(InternalOnly.SECRET_HEADER, backing.secrets().value("internal"))
                .contentType("application/json")
                .body(Map.of("ids", List.of(voted, missing, UUID.randomUUID())))
                .post("/internal/v1/proposals/{id}/missing-voters", proposal.id())
                .then()
                .statusCode(200)
                .body("voters", equalTo(List.of(missing.toString())));
    }

    @Test
    void aMemberIsMissingUntilDelegatesHaveCastAllOfTheWeight() {
        FakeSpace space = users.aSpace();
        UUID dieter = space.aMember(2);
        UUID half = space.aMember(2);
        UUID elke = space.aMember(1);
        space.delegate(dieter, elke, "SPACE", 10_000);
        space.delegate(half, elke, "SPACE", 5_000);
        Proposal proposal = votes.open(Proposal.running(space.id()));
        missing(proposal, "").then().body("voters", hasSize(3));

        VoterClient.of(elke).cast(proposal, 1).then().statusCode(201);

        missing(proposal, "").then().body("voters", contains(half.toString()));
        missing(proposal, "?withRepresented=true")
                .then()
                .body("voters", containsInAnyOrder(half.toString(), dieter.toString()));
    }

    @Test
    void aChainOfDelegatesIsRepresentedByItsLastOne() {
        FakeSpace space = users.aSpace();
        UUID middle = space.aMember(2);
        UUID last = space.aMember(1);
        space.delegate(space.aMember(3), middle, "SPACE", 10_000);
        space.delegate(middle, last, "SPACE", 10_000);
        Proposal proposal =
                votes.open(
                        Proposal.running(space.id()).ruledBy("{\"delegation\":{\"depth\":\"2\"}}"));

        VoterClient.of(last).cast(proposal, 1).then().statusCode(201);

        missing(proposal, "").then().body("voters", empty());
    }

    @Test
    void beforeTheElectorateIsFrozenThereIsNoAnswer() {
        Instant now = Instant.now();
        Proposal proposal =
                Proposal.running(users.aSpace().id())
                        .during(now.plusSeconds(600), now.plusSeconds(1_200));
        votes.publish(proposal);

        missing(proposal, "").then().statusCode(409).body("code", equalTo("state-conflict"));
        missing(Proposal.running(users.aSpace().id()), "").then().statusCode(404);
    }

    @Test
    void othersGetNothing() {
        given().get("/internal/v1/proposals/{id}/missing-voters", UUID.randomUUID())
                .then()
                .statusCode(404);
    }

    private Response missing(Proposal proposal, String query) {
        return given().header(InternalOnly.SECRET_HEADER, backing.secrets().value("internal"))
                .get("/internal/v1/proposals/{id}/missing-voters" + query, proposal.id());
    }
}
