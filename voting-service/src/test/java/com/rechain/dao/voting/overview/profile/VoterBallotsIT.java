package com.rechain.dao.voting.overview.profile;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.secret.decryption.SecretFixture;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which ballots the profile of a voter shows, and to whom. */
@QuarkusTest
class VoterBallotsIT {
    private static final String PATH = "/api/v1/voters/{id}/ballots";

    FakeUserService users;
    @Inject Votes votes;

    private FakeSpace space;
    private VoterClient voter;
    private String freshness;

    @Test
    void aGuestSeesTheCurrentChoiceReasonAndWeightInOneSpace() {
        inSpace("PUBLIC");
        space.scale(2, "HBR");
        FakeSpace other = users.aSpace();
        other.add(voter.userId(), "MEMBER", BigInteger.ONE);
        voted(Proposal.running(other.id()));
        Proposal proposal = voted(Proposal.running(space.id()));
        freshness =
                voter.put(proposal, "{\"choice\":2,\"reason\":\"Too dear\"}")
                        .header("Freshness-Token");

        list(given())
                .body("items", hasSize(1))
                .rootPath("items[0]")
                .body("title", equalTo("A title"), "state", equalTo("ACTIVE"))
                .body("choiceText", equalTo("Against"), "reason", equalTo("Too dear"))
                .body("weight", equalTo("500"), "weightDecimals", equalTo(2))
                .body("weightUnit", equalTo("HBR"));
        given().get(PATH, voter.userId())
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("spaceId"));
        list(given().queryParam("cursor", "x")).statusCode(400);
    }

    @Test
    void hiddenAndSecretBallotsLeaveNoTraceInAPageOrItsCursor() {
        inSpace("PUBLIC");
        Proposal secret = votes.open(SecretFixture.secret(space, SystemName.BASIC, "{}"));
        SecretFixture.cast(voter, secret, "1");
        Proposal older = voted(Proposal.running(space.id()));
        Proposal newer = voted(Proposal.running(space.id()));
        Proposal hidden = voted(Proposal.running(space.id()).hidden());

        String cursor =
                list(given().queryParam("limit", 1))
                        .body("items.proposalId", contains(ids(newer)))
                        .extract()
                        .path("nextCursor");
        list(given().queryParams("limit", 1, "cursor", cursor))
                .body("items.proposalId", contains(ids(older)))
                .body("nextCursor", nullValue());

        votes.cancel(secret);
        votes.cancel(hidden);
        freshness = voter.cast(older, 2).header("Freshness-Token");
        list(given()).body("items.proposalId", contains(ids(hidden, newer, older)));
    }

    @Test
    void onlyMembersSeeTheBallotsOfAPrivateSpace() {
        inSpace("PRIVATE");
        VoterClient member = VoterClient.of(space.aMember(1));
        voted(Proposal.running(space.id()));

        list(member.with())
                .body("items", hasSize(1))
                .header("Cache-Control", containsString("no-store"));
        list(given()).statusCode(404);
        list(VoterClient.of(UUID.randomUUID()).with()).statusCode(404);
    }

    private void inSpace(String visibility) {
        space = users.aSpace(visibility);
        voter = VoterClient.of(space.aMember(500));
    }

    private Proposal voted(Proposal proposal) {
        freshness =
                voter.cast(votes.open(proposal), 1)
                        .then()
                        .statusCode(201)
                        .extract()
                        .header("Freshness-Token");
        return proposal;
    }

    private ValidatableResponse list(RequestSpecification reader) {
        return reader.header("Freshness-Token", freshness)
                .queryParam("spaceId", space.id())
                .get(PATH, voter.userId())
                .then();
    }

    private static String[] ids(Proposal... proposals) {
        return Stream.of(proposals).map(one -> one.id().toString()).toArray(String[]::new);
    }
}
