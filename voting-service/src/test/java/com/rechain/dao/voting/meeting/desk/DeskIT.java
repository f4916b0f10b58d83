package com.rechain.dao.voting.meeting.desk;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.box.meeting.ProxyChanged;
import com.rechain.dao.voting.meeting.sheet.Tellers;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The desk and the members keep the journal of a meeting. */
@QuarkusTest
class DeskIT {
    FakeUserService users;
    FakeProposalService proposals;
    BackingServices backing;

    @Inject Tellers tellers;

    private Hall hall;
    private VoterClient ada;
    private VoterClient gus;

    @BeforeEach
    void aMeetingWithTwoProxiesForEachHolder() {
        hall =
                new Hall(proposals, users.aSpace("PRIVATE"), "HYBRID")
                        .with(
                                "{\"proxyLimit\":2,\"quorum\":{\"base\":\"PRESENT\",\"comparison\":\"GE\",\"numerator\":\"1\",\"denominator\":\"2\"}}");
        ada = hall.member(3);
        gus = hall.member(2);
    }

    @Test
    void aProxyFromPaperCountsOnceASecondOfficerHasConfirmedIt() {
        hall.checkIn(ada);
        int number =
                hall.post(
                                hall.secretary,
                                "/journal",
                                Map.of(
                                        "kind",
                                        "PROXY",
                                        "memberId",
                                        gus.userId(),
                                        "holderId",
                                        ada.userId()))
                        .statusCode(200)
                        .body("attendance.people", equalTo(1))
                        .body("attendance.quorumReached", equalTo(false))
                        .extract()
                        .path("proxies[0].number");
        hall.get(hall.byLink(ada), "/me")
                .body("holds.confirmed", equalTo(List.of(false)))
                .body("holds[0].weight", equalTo("2"));
        hall.get(gus, "/me").body("proxy.id", equalTo(ada.userId().toString()));

        Map<String, ?> seen = Map.of("numbers", List.of(number));
        hall.post(hall.secretary, "/confirmations", seen)
                .body("code", equalTo("second-officer-needed"));
        hall.post(hall.chair, "/confirmations", seen)
                .body("attendance.people", equalTo(2))
                .body("attendance.weight", equalTo("5"))
                .body("attendance.quorumReached", equalTo(true));
        hall.get(gus, "/journal")
                .body("lines.kind", equalTo(List.of("IN", "PROXY")))
                .body("lines[1].confirmedBy", equalTo(hall.chair.userId().toString()));
    }

    @Test
    void aLineThatWouldChangeAClosedVoteCountsOnceASecondOfficerHasConfirmedIt() {
        String before = Instant.now().minusSeconds(5).toString();
        Proposal vote = hall.open(hall.motion());
        tellers.close(hall, vote);
        hall.post(
                        hall.secretary,
                        "/journal",
                        Map.of("kind", "IN", "memberId", ada.userId(), "heldAt", before))
                .body("code", equalTo("second-officer-needed"));
        for (VoterClient late : List.of(ada, gus)) {
            hall.post(
                            hall.secretary,
                            "/journal",
                            Map.of(
                                    "kind",
                                    "IN",
                                    "memberId",
                                    late.userId(),
                                    "heldAt",
                                    before,
                                    "mayWait",
                                    true))
                    .body("present", hasSize(0));
        }
        hall.get(hall.chair, "/desk").body("corrections.number", equalTo(List.of(1, 2)));

        hall.post(hall.secretary, "/confirmations", Map.of("numbers", List.of(2), "discard", true))
                .statusCode(200);
        hall.post(hall.chair, "/confirmations", Map.of("numbers", List.of(1)))
                .body("corrections", hasSize(0));

        hall.get(gus, "/journal")
                .body("lines.confirmedBy", equalTo(List.of(hall.chair.userId().toString())));
        hall.post(hall.chair, Tellers.sheet(vote) + "/waiver", Map.of()).statusCode(200);
        tellers.result(hall, vote).body("result.eligible.present.weight", equalTo("3"));
        Tellers.verified(hall);
    }

    @Test
    void anUndoneCheckInRestoresTheProxyAndIsNamedByTheVerdict() {
        hall.checkIn(ada);
        hall.proxy(gus, ada).statusCode(200);
        int number =
                hall.enter("IN", gus)
                        .body("proxies", hasSize(0))
                        .extract()
                        .path("recent[0].number");

        hall.post(hall.chair, "/journal", Map.of("undoes", number))
                .body("present", hasSize(1), "proxies.confirmed", equalTo(List.of(true)));

        hall.get(gus, "/journal")
                .body("lines.undone", equalTo(List.of(false, false, true, true, true, true)))
                .body("lines[5].undoes", equalTo(number));
        List<ConsumerRecord<String, String>> events = proxyEvents(hall, 3);
        events.forEach(event -> EventContract.assertKept(ProxyChanged.TYPE, event.value()));
        assertThat(events)
                .map(event -> StrictJson.parse(event.value()).orElseThrow())
                .map(event -> event.path("holds") + " " + event.path("byOfficer"))
                .containsExactly("true false", "false true", "true true");
        assertThat(verdictAfterAVote(hall))
                .contains("Entries that an officer undid: Weight 2, members: 1.");
    }

    @Test
    void anUndoDuringAVoteWaitsAndTheDeskNamesThoseWhoCameTooLate() {
        Proposal vote = hall.open(hall.motion());
        VoterClient added = hall.member(1);
        hall.checkIn(ada);
        hall.enter("IN", added)
                .body("latecomers.memberIds", equalTo(List.of(added.userId().toString())));

        hall.post(hall.secretary, "/journal", Map.of("undoes", 1))
                .body("code", equalTo("second-officer-needed"));
        hall.post(hall.secretary, "/journal", Map.of("undoes", 1, "mayWait", true))
                .body("present", hasSize(2), "corrections[0].undoes", equalTo(1));
        hall.post(hall.chair, "/confirmations", Map.of("numbers", List.of(3)))
                .body("present", hasSize(1));

        tellers.close(hall, vote);
        hall.post(hall.chair, Tellers.sheet(vote) + "/waiver", Map.of()).statusCode(200);
        tellers.result(hall, vote).body("result.eligible.present.weight", equalTo("0"));
        Tellers.verified(hall);
    }

    @Test
    void aCopyBeginsWithTheProxiesOfItsOriginOnce() {
        VoterClient former = hall.member(1);
        hall.proxy(gus, ada).statusCode(200);
        hall.proxy(former, ada).statusCode(200);
        hall.space.remove(former.userId());
        Hall second = new Hall(proposals, hall.space, "HALL").with("{\"proxyLimit\":2}");
        second.meeting
                .json()
                .putObject("origin")
                .put("meetingId", hall.meeting.id().toString())
                .put("kind", "SECOND_MEETING")
                .put("proxies", true);

        second.get(gus, "/me")
                .body(
                        "proxy.id",
                        equalTo(ada.userId().toString()),
                        "uncounted.cause",
                        equalTo("HOLDER_NOT_IN"));
        second.meeting.markChanged();
        second.checkIn(ada);

        second.get(gus, "/journal")
                .body("lines.kind", equalTo(List.of("PROXY", "IN")))
                .body("lines[0].carriedFrom", equalTo(hall.meeting.id().toString()));
        assertThat(proxyEvents(second, 1)).hasSize(1);
        assertThat(verdictAfterAVote(second))
                .contains("Proxies carried over from an earlier meeting: Weight 2, members: 1.");
    }

    @Test
    void theDeskGoesOnAfterAPostponementAndAfterTheEndIsTakenBack() {
        hall.proxy(gus, ada).statusCode(200);
        ada.with().put(hall.path("/me/presence")).then().statusCode(200);
        hall.meeting.correct(
                "General meeting", Instant.now().minusSeconds(5).truncatedTo(ChronoUnit.SECONDS));
        hall.with("{\"form\":\"HALL\"}");

        hall.post(hall.chair, "/end", Map.of()).statusCode(200);
        hall.get(hall.chair, "/desk").body("present", hasSize(0), "proxies", hasSize(1));
        hall.enter("IN", ada).statusCode(409);
        hall.chair.with().delete(hall.path("/end")).then().statusCode(200);
        hall.checkIn(ada);

        assertThat(Tellers.verified(hall)).contains("1 lines of the journal were undone.");
    }

    @Test
    void ofManyProxiesAtOnceTheHolderGetsAsManyAsTheLimit() throws InterruptedException {
        List<Callable<Integer>> requests =
                Stream.generate(() -> hall.member(1))
                        .limit(5)
                        .<Callable<Integer>>map(
                                giver -> () -> hall.proxy(giver, ada).extract().statusCode())
                        .toList();
        try (ExecutorService phones = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(phones.invokeAll(requests))
                    .extracting(Future::resultNow)
                    .containsExactlyInAnyOrder(200, 200, 409, 409, 409);
        }
        hall.get(hall.secretary, "/desk").body("proxies", hasSize(2));
    }

    @Test
    void aMemberComesAndGoesWithTheLinkAlone() {
        VoterClient phone = hall.byLink(gus);

        hall.proxy(phone, ada).body("proxy.confirmed", equalTo(true));
        phone.with()
                .delete(hall.path("/me/proxy"))
                .then()
                .statusCode(200)
                .body("proxy", nullValue());
        phone.with()
                .put(hall.path("/me/presence"))
                .then()
                .body("present", equalTo(true))
                .body("weight", equalTo("2"));
        phone.with().delete(hall.path("/me/presence")).then().body("present", equalTo(false));
    }

    @Test
    void aRefusalNamesItsField() {
        VoterClient stranger = VoterClient.of(UUID.randomUUID());

        hall.enter("IN", stranger).statusCode(400).body("errors[0].rule", equalTo("member"));
        hall.enter("PROXY", gus).statusCode(400).body("errors[0].field", equalTo("holderId"));
        hall.proxy(gus, stranger).statusCode(400).body("errors[0].field", equalTo("holderId"));
        hall.proxy(hall.member(0), ada).statusCode(400).body("errors[0].rule", equalTo("weight"));
        hall.post(hall.chair, "/confirmations", Map.of("numbers", List.of(0))).statusCode(400);
        hall.post(hall.chair, "/journal", Map.of("kind", "IN"))
                .body("errors[0].field", equalTo("memberId"));
        hall.post(hall.chair, "/journal", Map.of("undoes", 9))
                .body("errors[0].rule", equalTo("entry"));
        hall.post(hall.chair, "/journal", Map.of("undoes", 9, "kind", "IN"))
                .body("errors[0].rule", equalTo("alone"));
    }

    @Test
    void aMemberWhoJoinsAtTheDoorCountsAtOnce() {
        hall.enter("IN", ada).body("attendance.members", equalTo(4));

        hall.enter("IN", hall.member(4))
                .body("attendance.members", equalTo(5))
                .body("attendance.weight", equalTo("7"));
    }

    @Test
    void withOneVoteEachTheDeskWeighsHeads() {
        hall.with("{\"quorum\":{\"base\":\"CAST\",\"comparison\":\"GE\",\"amount\":\"2\"}}")
                .motion("{\"oneMemberOneVote\":true}");

        hall.enter("IN", ada)
                .body("attendance.weight", equalTo("1"))
                .body("attendance.quorumReached", equalTo(false));
        hall.enter("IN", gus).body("attendance.quorumReached", equalTo(true));
    }

    @Test
    void aPersonsDataHaveTheirAttendanceAndTheProxiesTheyHeld() {
        hall.checkIn(ada);
        hall.proxy(gus, ada).statusCode(200);

        given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .get("/internal/v1/people/{id}/data", ada.userId())
                .then()
                .body("meetingJournal.line.kind", equalTo(List.of("IN")))
                .body(
                        "meetingProxiesHeld.line.memberId",
                        equalTo(List.of(gus.userId().toString())));
    }

    private List<ConsumerRecord<String, String>> proxyEvents(Hall of, int count) {
        return new KafkaProbe(backing)
                .await(
                        "voting-events",
                        event ->
                                ProxyChanged.TYPE.equals(KafkaProbe.type(event))
                                        && of.meeting.id().toString().equals(event.key()),
                        count);
    }

    private String verdictAfterAVote(Hall of) {
        Proposal vote = of.open(of.motion());
        ada.cast(vote, 1).then().statusCode(201);
        tellers.close(of, vote);
        of.post(of.chair, Tellers.sheet(vote) + "/waiver", Map.of()).statusCode(200);
        tellers.result(of, vote).body("result.eligible.present.weight", equalTo("5"));
        return Tellers.verified(of);
    }
}
