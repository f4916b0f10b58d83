package com.rechain.dao.voting.casting;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import jakarta.inject.Inject;
import java.nio.charset.Charset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses to requests that are not a valid ballot. {@link BallotRequestTest} has more cases. */
@QuarkusTest
class BallotFormIT {
    FakeUserService users;

    @Inject Votes votes;
    @Inject Ledger ledger;

    private FakeSpace space;
    private VoterClient voter;

    @BeforeEach
    void aSpaceWithAVoter() {
        space = users.aSpace();
        voter = VoterClient.of(space.aMember(5));
    }

    @Test
    void aKeyOfTheWrongFormIsMalformed() {
        Proposal proposal = votes.open(Proposal.running(space.id()));

        voter.cast(proposal, 1, "k".repeat(256))
                .then()
                .statusCode(400)
                .body("code", equalTo("malformed-request"));
        assertThat(ledger.revisions(proposal.id())).isZero();
    }

    @ParameterizedTest
    @CsvSource({"4, option-of-proposal", "null, integer"})
    void aWrongChoiceIsAnInvalidBallotByANamedRule(String choice, String rule) {
        Proposal proposal = votes.open(Proposal.running(space.id()));

        voter.put(proposal, "{\"choice\":%s}".formatted(choice))
                .then()
                .statusCode(422)
                .body("code", equalTo("invalid-ballot"))
                .body("errors.field", contains("choice"))
                .body("errors.rule", contains(rule));
        assertThat(ledger.revisions(proposal.id())).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"choice\":1,\"weight\":\"9\"}"})
    void aBodyOfTheWrongShapeIsMalformed(String body) {
        Proposal proposal = votes.open(Proposal.running(space.id()));

        voter.put(proposal, body).then().statusCode(400).body("code", equalTo("malformed-request"));
        assertThat(ledger.revisions(proposal.id())).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"choice":1,"reason":"Café"}      | utf-8        | The text is not UTF-8 (line 1, column 26). Save it in that encoding.
                    {"choice":1,"choice":2}           | unique-names | A name is used twice in one object: choice (line 1, column 21).
                    """)
    void whatCannotBeReadIsNamedWithItsPlace(String text, String rule, String message) {
        Proposal proposal = votes.open(Proposal.running(space.id()));

        voter.with()
                .contentType("application/json")
                .body(text.getBytes(Charset.forName("windows-1252")))
                .put("/api/v1/proposals/{id}/ballot", proposal.id())
                .then()
                .statusCode(400)
                .body("code", equalTo("malformed-request"))
                .body("detail", equalTo(message))
                .body("errors.field", contains("body"))
                .body("errors.rule", contains(rule));
    }

    @Test
    void theReasonHasAnExactLimit() {
        Proposal proposal = votes.open(Proposal.running(space.id()));

        voter.put(proposal, "{\"choice\":1,\"reason\":\"%s\"}".formatted("✓".repeat(5001)))
                .then()
                .statusCode(400);
        voter.put(proposal, "{\"choice\":1,\"reason\":\"%s\"}".formatted("✓".repeat(5000)))
                .then()
                .statusCode(201);
    }

    @Test
    void anotherMediaTypeIsNotTaken() {
        Proposal proposal = votes.open(Proposal.running(space.id()));

        given().header("Authorization", "Bearer " + voter.token())
                .contentType(ContentType.TEXT)
                .body("{\"choice\":1}")
                .put("/api/v1/proposals/{id}/ballot", proposal.id())
                .then()
                .statusCode(415);
    }
}
