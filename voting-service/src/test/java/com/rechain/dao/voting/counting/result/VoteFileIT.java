package com.rechain.dao.voting.counting.result;

import static com.rechain.dao.voting.support.SampleVotes.QUORUM;
import static com.rechain.dao.voting.support.SampleVotes.choices;
import static com.rechain.dao.voting.support.SampleVotes.rules;
import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.equalTo;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.cli.TallyMain;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The command line counts the file of a closed vote to the certified result. */
@QuarkusTest
class VoteFileIT {
    private static final String FILE = "/api/v1/proposals/{id}/ballots/export/vote-file";
    private static final Set<String> OF_THE_PROPOSAL =
            Set.of(
                    "proposalId",
                    "spaceId",
                    "startsAt",
                    "endsAt",
                    "scheduledEndsAt",
                    "electorateRoot");

    FakeUserService users;

    @Inject Votes votes;
    @Inject Ledger ledger;
    @Inject MovableClock clock;

    @ParameterizedTest
    @EnumSource
    void everySystemWithDelegationsAndAQuorum(SystemName system) throws IOException {
        FakeSpace space = users.aSpace();
        VoterClient absent = VoterClient.of(space.aMember(725));
        VoterClient proxy = VoterClient.of(space.aMember(1_000));
        VoterClient returning = VoterClient.of(space.aMember(40));
        VoterClient emptied = VoterClient.of(space.aMember(0));
        VoterClient twin = VoterClient.of(space.aMember(40));
        space.delegate(absent.userId(), proxy.userId(), "SPACE", 5_000);
        space.delegate(returning.userId(), emptied.userId(), "SPACE", 10_000);
        Proposal proposal = votes.open(Proposal.running(space.id()).under(system, rules(system)));
        List<String> choices = choices(system);
        cast(proxy, proposal, choices.getLast());
        cast(proxy, proposal, choices.getFirst());
        cast(emptied, proposal, choices.getFirst());
        cast(returning, proposal, choices.getLast());
        cast(twin, proposal, choices.getLast());
        close(proposal);

        String file = assertCountsToTheResult(proposal);

        assertThat(file)
                .contains("\"weight\":\"40\",\"count\":2}")
                .doesNotContain(proxy.userId().toString(), "Because");
    }

    @Test
    void aVoteWithoutBallotsMissesItsQuorum() throws IOException {
        FakeSpace space = users.aSpace();
        space.aMember(5);
        Proposal proposal = votes.open(Proposal.running(space.id()).ruledBy("{" + QUORUM + "}"));
        close(proposal);

        assertThat(count(assertCountsToTheResult(proposal)).path("outcome").asText())
                .isEqualTo("NO_QUORUM");
    }

    @Test
    void moreBallotsThanAPageAreAllThere() throws IOException {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(1));
        for (int i = 0; i < VoteFiles.PAGE; i++) {
            space.aMember(1);
        }
        Proposal proposal = votes.open(Proposal.running(space.id()));
        cast(voter, proposal, "1");
        ledger.tamper(
                """
                INSERT INTO ballot (proposal_id, voter_id, revision, choice, weight, ballot_hash, cast_at)
                SELECT one.proposal_id, other.voter_id, 1, one.choice, one.weight, one.ballot_hash, one.cast_at
                FROM ballot one JOIN electorate_entry other
                    ON other.proposal_id = one.proposal_id AND other.voter_id <> one.voter_id
                WHERE one.proposal_id = ?\
                """,
                proposal.id());
        ledger.tamper(
                "UPDATE tally_counter SET weight = weight * 2001, ballots = ballots * 2001 WHERE proposal_id = ?",
                proposal.id());
        close(proposal);

        assertThat(count(assertCountsToTheResult(proposal)).at("/cast/ballots").asText())
                .isEqualTo("2001");
    }

    @Test
    void thereIsNoFileBeforeTheResult() throws IOException {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal hidden = votes.open(Proposal.running(space.id()).hidden());
        Proposal open = votes.open(Proposal.running(space.id()));
        cast(voter, hidden, "2");

        given().get(FILE, hidden.id())
                .then()
                .statusCode(423)
                .body("code", equalTo("result-sealed"));
        given().get(FILE, open.id())
                .then()
                .statusCode(404)
                .body("code", equalTo("result-not-ready"));
        votes.cancel(open);
        given().get(FILE, open.id()).then().statusCode(404).body("code", equalTo("no-result"));
        close(hidden);
        assertCountsToTheResult(hidden);
    }

    private static void cast(VoterClient voter, Proposal proposal, String choice) {
        String ballot = "{\"choice\":%s,\"reason\":\"Because\"}".formatted(choice);
        assertThat(voter.put(proposal, ballot).statusCode()).isIn(200, 201);
    }

    private void close(Proposal proposal) {
        clock.stopAt(proposal.endsAt().plusSeconds(60));
        votes.close(proposal);
        clock.run();
    }

    private static String assertCountsToTheResult(Proposal proposal) throws IOException {
        String file =
                given().get(FILE, proposal.id())
                        .then()
                        .statusCode(200)
                        .header(
                                "Content-Disposition",
                                endsWith(".json\"; filename*=UTF-8''vote-A%20title.json"))
                        .extract()
                        .asString();
        String answer = given().get("/api/v1/proposals/{id}/result", proposal.id()).asString();
        JsonNode certified = StrictJson.parse(answer).orElseThrow().path("result");
        JsonNode counted = count(file);
        assertThat(counted.path("rejected")).isEmpty();
        assertThat(certified.properties())
                .filteredOn(field -> !OF_THE_PROPOSAL.contains(field.getKey()))
                .hasSizeGreaterThan(7)
                .allSatisfy(field ->
                        assertThat(counted.get(field.getKey()))
                                .as(field.getKey())
                                .isEqualTo(field.getValue()));
        return file;
    }

    private static JsonNode count(String text) throws IOException {
        Path file = Files.writeString(Files.createTempFile("vote-", ".json"), text);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        int status = TallyMain.run(new String[] {file.toString()}, out, out);
        Files.delete(file);
        assertThat(status).as(output.toString(UTF_8)).isZero();
        return StrictJson.parse(output.toByteArray()).orElseThrow();
    }
}
