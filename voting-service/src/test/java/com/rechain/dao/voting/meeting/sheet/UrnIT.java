package com.rechain.dao.voting.meeting.sheet;

import static com.rechain.dao.voting.meeting.sheet.Tellers.assertInvalid;
import static com.rechain.dao.voting.meeting.sheet.Tellers.assertRefused;
import static com.rechain.dao.voting.meeting.sheet.Tellers.named;
import static com.rechain.dao.voting.meeting.sheet.Tellers.row;
import static com.rechain.dao.voting.meeting.sheet.Tellers.sheet;
import static com.rechain.dao.voting.meeting.sheet.Tellers.urn;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.cli.TallyMain;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.secret.decryption.SecretFixture;
import com.rechain.dao.voting.support.ApiSchemas;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.SampleVotes;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The totals of an urn are added to the open or the decrypted sums. */
@QuarkusTest
class UrnIT {

    private static final String SECRET = "{\"secret\":\"belenios-3.3.0\",\"leastBallots\":\"%d\"}";

    FakeUserService users;
    FakeProposalService proposals;
    @Inject Ledger ledger;
    @Inject Votes votes;
    @Inject MovableClock clock;
    @Inject Tellers tellers;

    private Hall hall;
    private VoterClient ada;
    private VoterClient ben;
    private VoterClient cem;

    @BeforeEach
    void threeMembers() {
        hall = new Hall(proposals, users.aSpace(), "HALL");
        ada = hall.member(3);
        ben = hall.member(2);
        cem = hall.member(4);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "BASIC | 1 4 0 | 4 4 0",
                "APPROVAL | 5 4 0 | 8 4 3",
                "SCORE | 7 50 0 | 37 59 0",
                "BUDGET | 5 4 0 | 8 4 3"
            })
    void handsCountInResultTallyVoteFileAndArchive(
            SystemName system, String totals, String scores, @TempDir Path folder)
            throws IOException {
        Proposal vote = open(system, SampleVotes.rules(system));
        ada.put(vote, "{\"choice\":" + SampleVotes.choices(system).getFirst() + "}")
                .then()
                .statusCode(201);
        tellers.close(hall, vote);

        String result =
                tellers.enter(hall, vote, urn(totals, "1", ben, cem))
                        .body("result.scores.score", contains(scores.split(" ")))
                        .body("result.cast.weight", equalTo("9"), "paper.way", equalTo("HANDS"))
                        .extract()
                        .asString();

        ada.get("/tally", vote)
                .then()
                .body("scores.score", contains(scores.split(" ")), "ballots", equalTo(3));
        ben.get("/ballot", vote).then().body("choice.keySet()", contains("paper"));
        // The replica has the urn once it has the outcome.
        String outcome = ledger.row(vote.id()).nameAt(clock.instant());
        Votes.await(() -> statesOnProfile(ada, vote).contains(outcome));
        assertThat(statesOnProfile(ben, vote)).isEmpty();
        JsonNode certified = StrictJson.parse(result).orElseThrow().path("result");
        ApiSchemas.assertFits("ResultDocument", certified);
        JsonNode counted =
                count(
                        Files.writeString(
                                folder.resolve("vote.json"),
                                ada.get("/ballots/export/vote-file", vote).asString()));
        assertThat(List.of("scores", "cast", "eligible", "quorum", "outcome"))
                .allSatisfy(
                        field -> assertThat(counted.get(field)).isEqualTo(certified.get(field)));
        assertThat(Tellers.verified(hall)).contains("On the tellers' word: Weight 6, ballots:");
        assertThat(ada.get("/ballots/export", vote).asString()).contains(ben.userId() + ",secret,");
    }

    @Test
    void anUrnIsAddedToTheDecryptedSums() {
        Proposal vote = secretWithABallotOfAda(1);
        assertInvalid(
                hall.put(hall.chair, sheet(vote), named(row(ben, 1))),
                "rows[0].choice",
                "urn-choice");
        assertInvalid(
                hall.put(hall.chair, sheet(vote), urn("0 5 0", "0", ben, ada)),
                "rows[1].voterId",
                "own-ballot");
        assertInvalid(
                hall.put(hall.chair, sheet(vote), urn("2 4 0", "1", ben, cem))
                        .body(
                                "detail",
                                endsWith(
                                        "add up to 6. Without the blanks, those who took part give 5.")),
                "urn.totals",
                "urn-sum");

        tellers.enter(hall, vote, urn("2 3 0", "1", ben, cem))
                .body("result.scores.score", contains("5", "3", "0"));

        ada.get("/tally", vote)
                .then()
                .body("scores.score", contains("5", "3", "0"), "weight", equalTo("9"));
        assertThat(Tellers.verified(hall)).contains("On the tellers' word: Weight 6, ballots:");
    }

    @Test
    void anUrnBesideTooFewOnlineBallotsIsRefusedAndNeverPublished() {
        Proposal vote = secretWithABallotOfAda(2);
        hall.put(hall.secretary, sheet(vote), urn("6 0 0", "0", ben, cem)).statusCode(200);

        assertRefused(
                hall.post(hall.secretary, sheet(vote) + "/handover", Map.of("version", 1)),
                "sheet-closed");

        assertRefused(
                hall.post(hall.chair, sheet(vote) + "/waiver", Map.of()), "second-officer-needed");
        Tellers.waiveTogether(hall, vote).body("urn", nullValue(), "correctedUrn", nullValue());
        tellers.result(hall, vote)
                .body("result.sealed", equalTo("FEW_BALLOTS"), "paper", nullValue());
        Tellers.verified(hall);
    }

    @Test
    void chairAndTellersAreWarnedWhileOnlineBallotsAreTooFew() {
        Proposal vote = open(SystemName.BASIC, SECRET.formatted(2));
        assertTooFewOnline(vote, false);
        castSecretly(ada, vote);
        assertTooFewOnline(vote, true);
        castSecretly(ben, vote);
        assertTooFewOnline(vote, false);
    }

    @Test
    void aPostalVoteWithTooFewOnlineBallotsIsRepeatedOnPaper() {
        hall = new Hall(proposals, hall.space, "POSTAL");
        UUID item = Tellers.item(hall, SystemName.BASIC, SECRET.formatted(3));
        // The repeat has the electorate of the end, which must have passed for user-service too.
        Instant end = Instant.now().plusSeconds(2).truncatedTo(ChronoUnit.MICROS);
        hall.meeting
                .json()
                .put("noticedEndsAt", end.toString())
                .withObjectProperty("details")
                .put("endsAt", end.toString());
        clock.stopAt(end.minusMillis(1));
        Proposal first = openByPostAndCast(item);
        clock.run();
        Votes.await(() -> ledger.state(first.id()).equals("AWAITING_PAPER"));

        hall.put(hall.secretary, sheet(first), urn("0 6 0", "0", ben, cem))
                .body("tooFewOnline", equalTo(true));
        assertRefused(repeat(), "meeting-state");
        Tellers.waiveTogether(hall, first);
        tellers.result(hall, first).body("result.sealed", equalTo("FEW_BALLOTS"));

        Proposal again = hall.vote(repeat().statusCode(200).extract().path("votes[1].proposalId"));
        Votes.await(() -> ledger.state(again.id()).equals("AWAITING_PAPER"));
        tellers.enter(hall, again, urn("7 2 0", "0", ada, ben, cem))
                .body("outcome", equalTo("SUCCEEDED"));

        assertRefused(repeat(), "meeting-state");
        assertThat(Tellers.verified(hall)).contains("On the tellers' word: Weight 9, ballots:");
    }

    @Test
    void aPostalVoteIsNotRepeatedAfterAResult() {
        Proposal decided = postalWithABallotOfAda(1);
        hall.post(hall.chair, sheet(decided) + "/waiver", Map.of()).statusCode(200);
        tellers.result(hall, decided);
        assertRefused(repeat(), "meeting-state");
    }

    @Test
    void anUrnAloneDecidesASecretVote() {
        Proposal vote = open(SystemName.BASIC, SECRET.formatted(3));
        tellers.close(hall, vote);

        tellers.enter(hall, vote, urn("4 2 0", "0", ben, cem))
                .body("outcome", equalTo("SUCCEEDED"));

        ada.get("/tally", vote).then().body("scores.score", contains("4", "2", "0"));
        Tellers.verified(hall);
    }

    @Test
    void theDaysOfWaitingForTheSheetAreNotTakenFromTheTrustees() {
        Proposal vote = secretWithABallotOfAda(1);
        ledger.tamper(
                "UPDATE box SET ends_at = ends_at - INTERVAL 73 HOUR WHERE proposal_id = ?",
                vote.id());

        hall.post(hall.chair, sheet(vote) + "/waiver", Map.of()).statusCode(200);

        ada.get("/secret", vote)
                .then()
                .body(
                        "openBy",
                        equalTo(
                                ledger.row(vote.id())
                                        .endsAt()
                                        .plus(Duration.ofDays(17))
                                        .toString()));
    }

    private Proposal secretWithABallotOfAda(int leastBallots) {
        Proposal vote = open(SystemName.BASIC, SECRET.formatted(leastBallots));
        castSecretly(ada, vote);
        tellers.close(hall, vote);
        return vote;
    }

    /** Begins a postal meeting, and lets its one vote end. */
    private Proposal postalWithABallotOfAda(int leastBallots) {
        hall = new Hall(proposals, hall.space, "POSTAL");
        Proposal vote =
                openByPostAndCast(
                        Tellers.item(hall, SystemName.BASIC, SECRET.formatted(leastBallots)));
        tellers.letEnd(vote);
        return vote;
    }

    private Proposal openByPostAndCast(UUID item) {
        Proposal vote = hall.vote(hall.meeting.open(item).toString());
        hall.get(hall.chair, sheet(vote)).statusCode(200);
        votes.awaitElectorate(vote.id());
        castSecretly(ada, vote);
        return vote;
    }

    private ValidatableResponse repeat() {
        JsonNode meeting = hall.meeting.json();
        return hall.post(
                hall.chair,
                "/votes",
                Map.of(
                        "subjectId",
                        meeting.at("/items/0/id").asText(),
                        "kind",
                        "AGAIN",
                        "heldAt",
                        meeting.at("/details/endsAt").asText()));
    }

    private static void castSecretly(VoterClient voter, Proposal vote) {
        SecretFixture.put(voter, vote, SecretFixture.encrypt(voter, vote, List.of(1, 0, 0)))
                .then()
                .statusCode(201);
    }

    private void assertTooFewOnline(Proposal vote, boolean expected) {
        hall.get(hall.chair, "").body("vote.tooFewOnline", equalTo(expected));
        hall.get(hall.secretary, sheet(vote)).body("tooFewOnline", equalTo(expected));
    }

    private static List<String> statesOnProfile(VoterClient voter, Proposal vote) {
        return voter.with()
                .get("/api/v1/voters/{id}/ballots?spaceId={space}", voter.userId(), vote.spaceId())
                .path("items.state");
    }

    private Proposal open(SystemName system, String rules) {
        UUID item = Tellers.item(hall, system, rules);
        hall.checkIn(ada, ben, cem);
        return hall.open(item);
    }

    private static JsonNode count(Path file) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        assertThat(TallyMain.run(new String[] {file.toString()}, out, out))
                .as(() -> output.toString(UTF_8))
                .isZero();
        return StrictJson.parse(output.toByteArray()).orElseThrow();
    }
}
