package com.rechain.dao.voting.casting.export;

import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.startsWith;

import com.rechain.dao.platform.storage.replica.freshness.FreshnessToken;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HexFormat;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** Ballots are exported completely, safely, and only when they may be seen. */
@QuarkusTest
class BallotExportIT {
    private static final String EXPORT = "/api/v1/proposals/{id}/ballots/export";
    private static final String DIGITS =
            "(SELECT 0 AS n UNION SELECT 1 UNION SELECT 2 UNION SELECT 3 UNION SELECT 4 UNION SELECT 5 UNION SELECT 6"
                    + " UNION SELECT 7 UNION SELECT 8 UNION SELECT 9)";
    // 3,000 more voters who have cast the same ballot.
    private static final String MORE_VOTERS =
            " JOIN %1$s a JOIN %1$s b JOIN %1$s c JOIN (SELECT 0 AS n UNION SELECT 1 UNION SELECT 2) d WHERE one.proposal_id = ?"
                    .formatted(DIGITS);
    private static final String VOTER =
            "UNHEX(LEFT(SHA2(CONCAT_WS('-', a.n, b.n, c.n, d.n), 256), 32))";

    FakeUserService users;

    @Inject Votes votes;
    @Inject Ledger ledger;

    @TestHTTPResource("/")
    URI address;

    @Test
    void aRowHasTheBallotInWordsAndNoFormula() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        String seen =
                voter.put(proposal, "{\"choice\":1,\"reason\":\"=HYPERLINK(1)\"}")
                        .header("Freshness-Token");

        String table =
                given().header("Freshness-Token", seen)
                        .get(EXPORT, proposal.id())
                        .then()
                        .statusCode(200)
                        .header("Content-Type", startsWith("text/csv"))
                        .header(
                                "Content-Disposition",
                                equalTo(
                                        "attachment; filename=\"ballots-%s.csv\"; filename*=UTF-8''ballots-A%%20title.csv"
                                                .formatted(proposal.id())))
                        .extract()
                        .asString();

        assertThat(table.lines()).hasSize(2);
        assertThat(table).contains("\r\n" + voter.userId() + ",For,1,5,5,\"'=HYPERLINK(1)\",");
    }

    @Test
    void namesAreInSpreadsheetsAndOnRequestButNotThoseOfClosedAccounts() throws IOException {
        FakeSpace space = users.aSpace();
        VoterClient stays = VoterClient.of(space.aMember(5));
        users.people().addContact(stays.userId(), "en", "Member " + stays.userId());
        VoterClient closes = VoterClient.of(space.aMember(5));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        stays.cast(proposal, 1).then().statusCode(201);
        closes.cast(proposal, 1).then().statusCode(201);

        space.remove(closes.userId());

        assertThat(fresh().get(EXPORT, proposal.id()).asString()).contains(",ballotHash\r\n");
        assertThat(fresh().get(EXPORT + "?names=true", proposal.id()).asString())
                .contains(",ballotHash,voterName\r\n", ",Member " + stays.userId() + "\r\n")
                .doesNotContain("Member " + closes.userId());
        byte[] file = fresh().get(EXPORT + "?format=xlsx", proposal.id()).asByteArray();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(file))) {
            zip.getNextEntry();
            assertThat(new String(zip.readAllBytes(), UTF_8)).contains("Member " + stays.userId());
        }
    }

    @Test
    void moreBallotsThanAPageAreAllThere() {
        Proposal proposal = aVoteWithManyBallots();

        assertThat(fresh().get(EXPORT, proposal.id()).asString().lines()).hasSize(3_002);
    }

    @Test
    void aSpreadsheetHasAllRowsToo() throws IOException {
        Proposal proposal = aVoteWithManyBallots();

        byte[] file = fresh().get(EXPORT + "?format=xlsx", proposal.id()).asByteArray();

        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(file))) {
            assertThat(zip.getNextEntry().getName()).isEqualTo("xl/worksheets/sheet1.xml");
            assertThat(new String(zip.readAllBytes(), UTF_8).split("<row>", -1)).hasSize(3_003);
        }
    }

    @Test
    void theChecksumFollowsTheFileAndCanBeAskedForAlone()
            throws IOException, GeneralSecurityException {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        voter.cast(proposal, 1).then().statusCode(201);

        // It adds the trailers to the headers once the body is read.
        HttpURLConnection connection =
                (HttpURLConnection)
                        address.resolve(
                                        "/api/v1/proposals/%s/ballots/export"
                                                .formatted(proposal.id()))
                                .toURL()
                                .openConnection();
        connection.setRequestProperty(FreshnessToken.HEADER, tokenOfNow());
        byte[] file;
        try (InputStream body = connection.getInputStream()) {
            file = body.readAllBytes();
        }

        byte[] digest = MessageDigest.getInstance("SHA-256").digest(file);
        assertThat(connection.getHeaderField("Repr-Digest"))
                .isEqualTo("sha-256=:" + Base64.getEncoder().encodeToString(digest) + ":");
        assertThat(fresh().get(EXPORT + "/checksum", proposal.id()).asString())
                .isEqualTo(
                        "SHA256 (ballots-%s.csv) = %s\n"
                                .formatted(proposal.id(), HexFormat.of().formatHex(digest)));
    }

    @Test
    void hiddenBallotsStayHidden() {
        FakeSpace space = users.aSpace();
        Proposal proposal = votes.open(Proposal.running(space.id()).hidden());

        fresh().get(EXPORT, proposal.id())
                .then()
                .statusCode(423)
                .body("code", equalTo("result-sealed"));
        fresh().get(EXPORT + "/checksum", proposal.id()).then().statusCode(423);
    }

    @Test
    void otherFormatsAreRefused() {
        FakeSpace space = users.aSpace();
        Proposal proposal = votes.open(Proposal.running(space.id()));

        fresh().get(EXPORT + "?format=pdf", proposal.id())
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("format"));
    }

    /**
     * A read that includes all commits so far. Waiting for them is not enough: one read can go to
     * the primary, and the next to the replica.
     */
    private static RequestSpecification fresh() {
        return given().header(FreshnessToken.HEADER, tokenOfNow());
    }

    private static String tokenOfNow() {
        return FreshnessToken.of(
                "voting-service", ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
    }

    private Proposal aVoteWithManyBallots() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        voter.cast(proposal, 1).then().statusCode(201);
        ledger.tamper(
                "INSERT INTO ballot_revision (proposal_id, voter_id, revision, choice, weight, nonce, ballot_hash, cast_at, receipt) SELECT one.proposal_id, "
                        + VOTER
                        + ", 1, one.choice, one.weight, one.nonce, one.ballot_hash, one.cast_at, one.receipt FROM ballot_revision one"
                        + MORE_VOTERS,
                proposal.id());
        ledger.tamper(
                "INSERT INTO ballot (proposal_id, voter_id, revision, choice, weight, ballot_hash, cast_at) SELECT one.proposal_id, "
                        + VOTER
                        + ", 1, one.choice, one.weight, one.ballot_hash, one.cast_at FROM ballot one"
                        + MORE_VOTERS,
                proposal.id());
        return proposal;
    }
}
