package com.rechain.dao.voting.meeting.chair;

import static com.rechain.dao.voting.meeting.sheet.Tellers.assertRefused;
import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.meeting.MeetingRules;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.box.meeting.MeetingStepRecords;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.meeting.sheet.Tellers;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What officers take back or correct stays in the log, and the archive still verifies. */
@QuarkusTest
class TakingBackIT {
    private static final Map<String, String> REASON = Map.of("reason", "Opened by mistake.");

    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;
    @Inject MovableClock clock;
    @Inject Primary primary;

    private Hall hall;
    private VoterClient ada;

    @BeforeEach
    void aHall() {
        hall = new Hall(proposals, users.aSpace(), "HALL");
        ada = hall.member(3);
    }

    @Test
    void aCanceledVoteTakesNoBallotAndItsItemIsOpenedAnewUnderACorrectedNotice() {
        UUID item = hall.motion();
        hall.checkIn(ada);
        Proposal mistake = hall.open(item, hall.secretary);

        cancel(hall.secretary, mistake, REASON).statusCode(403);
        cancel(hall.chair, mistake, Map.of("reason", " ")).statusCode(400);
        cancel(hall.chair, mistake, REASON).body("votes.phase", contains("CANCELED"));
        cancel(hall.chair, mistake, REASON).statusCode(200);
        ada.cast(mistake, 1).then().statusCode(409);

        hall.meeting.correct("Spring meeting", Instant.now().minusSeconds(30));
        Proposal vote =
                hall.vote(
                        hall.post(hall.chair, "/votes", Map.of("subjectId", item))
                                .body("vote.excluded", contains(hall.secretary.userId().toString()))
                                .extract()
                                .path("vote.proposalId"));
        hall.checkIn(ada);
        ada.cast(vote, 1).then().statusCode(201);
        hall.count(vote, clock, votes);

        assertRefused(cancel(hall.chair, vote, REASON), "state-conflict");
        assertThat(Tellers.verified(hall))
                .containsSubsequence(
                        "Meeting: General meeting",
                        "The reason given: Opened by mistake.",
                        "Meeting: Spring meeting",
                        "The notice was corrected.");
    }

    @Test
    void aWithdrawalHoldsInEveryRepeat() {
        Rules rules =
                MeetingRules.ofItem(
                        Rules.parseWithDefaults(
                                        SystemName.APPROVAL,
                                        StrictJson.parse("{\"method\":{\"seats\":\"1\"}}")
                                                .orElseThrow())
                                .orElseThrow(),
                        true,
                        0);
        UUID item =
                hall.meeting.item(
                        "The auditor", List.of("X", "Y", "Z"), rules.canonical(), rules.hash());
        hall.checkIn(ada);
        Proposal vote = hall.open(item);
        VoterClient.of(hall.space.aMember("ADMIN", 1))
                .with()
                .put("/api/v1/proposals/{id}/withdrawals/2", vote.id())
                .then()
                .statusCode(200);

        for (int repeat = 0; repeat < 2; repeat++) {
            cancel(hall.chair, vote, REASON).statusCode(200);
            vote = hall.open(item);
            hall.get(ada, "").body("vote.withdrawn", contains(2));
        }

        hall.count(vote, clock, votes);
        assertThat(Tellers.verified(hall))
                .contains("Y has withdrawn", "No ballot was cast, so it has decided nothing.");
        given().header(InternalOnly.SECRET_HEADER, SharedBacking.get().secrets().value("internal"))
                .get("/internal/v1/proposals/{id}/result", vote.id())
                .then()
                .body("grounds[0]", equalTo(Map.of("rule", "WITHDRAWAL", "options", List.of(2))));
    }

    @Test
    void anAddendumIsLoggedAndLeavesTheArchiveWhole() {
        hall.post(hall.chair, "/end", Map.of());
        hall.chair.with().delete(hall.path("/end")).then().body("state", equalTo("NOTICED"));
        Tellers.verified(hall);
        Map<String, String> addendum = Map.of("text", "Read Lind for Lint.");

        hall.post(ada, "/addenda", addendum).statusCode(403);
        hall.post(hall.secretary, "/addenda", addendum)
                .body("addenda", contains(containsString("Read Lind for Lint.")));

        // On shards, the transaction fails unless it stores the text under the meeting's id.
        UUID id = hall.meeting.id();
        List<String> stored = primary.call(connection -> LogRecordRows.addenda(connection, id));
        assertThat(stored).hasSize(1);
        Sql logged =
                Sql.of(
                        "SELECT proposal_id FROM log_entry WHERE lane = 0 AND proposal_id = ? AND record_hash = ?",
                        MeetingStepRecords.addendaId(id),
                        Sha256.of(stored.getFirst().getBytes(UTF_8)));
        Votes.await(() -> logged.ids(primary).size() == 1);
        Tellers.verified(hall);
    }

    @Test
    void aRehearsalHasNoArchiveAndIsInNoListOfBallots() {
        hall.meeting
                .json()
                .putObject("origin")
                .put("meetingId", UUID.randomUUID().toString())
                .put("kind", "REHEARSAL")
                .put("proxies", false);
        UUID item = hall.motion();
        hall.checkIn(ada);
        Proposal vote = hall.open(item);
        ada.cast(vote, 1).then().statusCode(201);
        hall.count(vote, clock, votes);
        hall.post(hall.chair, "/finish", Map.of()).statusCode(200);

        given().get(hall.path("")).then().statusCode(404);
        assertRefused(hall.get(ada, "/archive"), "meeting-state");
        assertRefused(ada.get("/ballots/export/archive", vote).then(), "no-result");
        ada.with()
                .header("Freshness-Token", "voting-service=" + System.currentTimeMillis() * 1_000)
                .get("/api/v1/users/me/votes")
                .then()
                .body("items", empty());
    }

    private ValidatableResponse cancel(VoterClient by, Proposal vote, Map<String, String> body) {
        return hall.post(by, "/votes/" + vote.id() + "/cancel", body);
    }
}
