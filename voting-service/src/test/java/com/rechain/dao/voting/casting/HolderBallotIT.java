package com.rechain.dao.voting.casting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.meeting.sheet.Tellers;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ada, who weighs 3, holds the proxies of Ben with 4 and of Cem with 10, and votes for each. */
@QuarkusTest
class HolderBallotIT {
    private static final String FINAL = "{\"changeOfVote\":\"NONE\"}";

    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;
    @Inject MovableClock clock;
    @Inject Primary primary;
    @Inject Tellers tellers;

    private Hall hall;
    private VoterClient ada;
    private VoterClient ben;
    private VoterClient cem;

    @BeforeEach
    void aHolderOfTwoProxies() {
        hall = new Hall(proposals, users.aSpace(), "HALL");
        ada = hall.member(3);
        ben = hall.member(4);
        cem = hall.member(10);
        hall.proxy(ben, ada).statusCode(200);
        hall.proxy(cem, ada).statusCode(200);
        hall.checkIn(ada);
    }

    @Test
    void theGiverStaysRepresentedAndNoQuorumOfHeadsChanges() {
        Proposal vote =
                hall.open(
                        hall.motion(
"""
{"quorum":{"base":"PRESENT_OR_REPRESENTED","comparison":"GE","amount":"3"}}\
"""));
        castFor(hall.byLink(ada), ben, vote, 3).statusCode(201).body("weight", equalTo("4"));
        castFor(ada, ben, vote, 2).statusCode(200).body("revision", equalTo(2));
        ada.cast(vote, 1).then().body("weight", equalTo("13")).body("castBy", nullValue());

        ben.get("/ballot", vote).then().body("receipt.castBy", equalTo(id(ada)));
        ada.get("/ballot/status", vote).then().body("forGivers.voterId", equalTo(List.of(id(ben))));
        hall.get(ada, "").body("vote.voted", equalTo(3)).body("vote.of", equalTo(3));
        hall.count(vote, clock, votes);

        ada.get("/result", vote)
                .then()
                .body("outcome", equalTo("SUCCEEDED"))
                .body("result.cast", equalTo(Map.of("ballots", "2", "weight", "17")))
                .body("result.eligible.proxyBallots", equalTo("1"))
                .body("result.eligible.represented", equalTo("2"));
        JsonNode attended = Hall.logged(primary, vote.id(), VoteRecord.Kind.ATTENDED).getFirst();
        assertThat(attended.path("inPerson")).extracting(JsonNode::asText).containsExactly(id(ada));
        assertThat(attended.path("represented")).hasSize(2);
        ada.get("/ballots", vote)
                .then()
                .body("items.findAll { it.castBy }.voterId", equalTo(List.of(id(ben))));
        assertThat(
                        ada.get("/ballots/export?format=csv", vote)
                                .asString()
                                .lines()
                                .filter(line -> line.contains(id(ben))))
                .singleElement()
                .asString()
                .contains(id(ada));
        assertThat(Tellers.verified(hall)).contains("1 ballots were cast by proxy holders");
    }

    @Test
    void theGiversOwnBallotWinsInEitherOrderEvenIfVotesAreFinal() {
        Proposal vote = hall.open(hall.motion(FINAL));
        castFor(ada, ben, vote, 2).statusCode(201);
        castFor(ada, ben, vote, 1).body("code", equalTo("already-voted"));
        ben.cast(vote, 2).then().body("code", equalTo("not-present"));
        hall.checkIn(ben, cem);

        ben.cast(vote, 2)
                .then()
                .statusCode(200)
                .body("revision", equalTo(2))
                .body("castBy", nullValue());
        cem.cast(vote, 1).then().statusCode(201);

        ben.cast(vote, 1).then().body("code", equalTo("already-voted"));
        for (VoterClient giver : List.of(ben, cem)) {
            for (int choice : List.of(1, 2)) {
                castFor(ada, giver, vote, choice)
                        .statusCode(409)
                        .body("detail", containsString("in person"))
                        .body("castAt", nullValue());
            }
        }
        ada.get("/ballot/status", vote).then().body("forGivers", nullValue());
        ada.cast(vote, 1).then().body("weight", equalTo("3"));
        hall.count(vote, clock, votes);
        assertThat(Tellers.verified(hall)).doesNotContain("cast by proxy holders");
    }

    @Test
    void aGiversPaperReplacesItAndTheHoldersPaperDoesNotCarryIt() {
        Proposal vote = hall.open(hall.motion(FINAL));
        castFor(ada, ben, vote, 2).statusCode(201);
        castFor(ada, cem, vote, 2).statusCode(201);
        hall.checkIn(ben);
        tellers.close(hall, vote);

        tellers.enter(hall, vote, Tellers.named(Tellers.row(ada, 1), Tellers.row(ben, 1)))
                .body("outcome", equalTo("DEFEATED"))
                .body("paper.weight", equalTo("7"))
                .body("result.cast.weight", equalTo("17"))
                .body("result.eligible.proxyBallots", equalTo("1"));
        Tellers.verified(hall);
    }

    @Test
    void aSeparateBallotAfterTheHoldersOwnIsAChangeOfVote() {
        Proposal last = hall.open(hall.motion(FINAL));
        ada.cast(last, 1).then().statusCode(201);
        castFor(ada, ben, last, 2).body("code", equalTo("already-voted"));
        hall.count(last, clock, votes);

        Proposal changeable = hall.open(hall.motion());
        ada.cast(changeable, 1).then().statusCode(201);
        castFor(ada, ben, changeable, 2).statusCode(201);
        ada.get("/ballot", changeable).then().body("weight", equalTo("13"));
    }

    @Test
    void onlyThePresentHolderOfTheOpeningMayCastIt() {
        VoterClient late = hall.member(20);
        hall.checkIn(hall.chair);
        Proposal vote = hall.open(hall.motion(), cem);
        hall.proxy(late, ada).statusCode(200);

        for (VoterClient other : List.of(cem, late, ada, hall.secretary)) {
            castFor(ada, other, vote, 1).body("code", equalTo("not-eligible"));
        }
        castFor(hall.chair, ben, vote, 1).body("code", equalTo("not-eligible"));
        ada.put(vote, "{\"choice\":1,\"onBehalfOf\":\"Ben\"}")
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("onBehalfOf"));
        hall.enter("OUT", ada).statusCode(200);
        castFor(ada, ben, vote, 1).body("code", equalTo("not-present"));
    }

    @Test
    void aKeyReplaysOnlyItsOwnBallot() {
        Proposal vote = hall.open(hall.motion());
        String body = "{\"choice\":2,\"onBehalfOf\":\"" + id(ben) + "\"}";
        for (int status : List.of(201, 200)) {
            ada.with()
                    .header("Idempotency-Key", "the-same-key")
                    .body(body)
                    .put("/api/v1/proposals/{id}/ballot", vote.id())
                    .then()
                    .statusCode(status)
                    .body("revision", equalTo(1));
        }
        hall.checkIn(ben);

        ben.cast(vote, 2, "the-same-key").then().body("code", equalTo("idempotency-key-reused"));
    }

    @Test
    void secretAndSingleVotesSayWhyTheyTakeNone() {
        Proposal secret =
                hall.open(
                        hall.motion(
                                "{\"secret\":\"belenios-3.3.0\",\"visibility\":\"HIDDEN_UNTIL_CLOSE\"}"));
        Proposal single = votes.open(Proposal.running(hall.space.id()));

        castFor(ada, ben, secret, 1)
                .statusCode(422)
                .body("errors[0].field", equalTo("onBehalfOf"))
                .body("errors[0].rule", equalTo("secret-vote"));
        castFor(ada, ben, single, 1)
                .statusCode(422)
                .body("errors[0].rule", equalTo("meeting-vote"));
    }

    @Test
    void anAbsentOrExcludedMemberIsNotSentToTheDeskInVain() {
        Proposal vote = hall.open(hall.motion(), cem);
        cem.cast(vote, 1).then().body("detail", containsString("excluded"));
        hall.count(vote, clock, votes);

        ben.cast(vote, 1).then().body("code", equalTo("state-conflict"));
    }

    private static ValidatableResponse castFor(
            VoterClient holder, VoterClient giver, Proposal vote, int choice) {
        return holder.put(
                        vote, "{\"choice\":%d,\"onBehalfOf\":\"%s\"}".formatted(choice, id(giver)))
                .then();
    }

    private static String id(VoterClient member) {
        return member.userId().toString();
    }
}
