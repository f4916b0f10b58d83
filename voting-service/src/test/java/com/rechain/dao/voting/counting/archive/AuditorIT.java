package com.rechain.dao.voting.counting.archive;

import static com.rechain.dao.voting.counting.archive.ArchiveFixture.assertVerified;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.verify;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.hasKey;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.meeting.sheet.Tellers;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An auditor's link shows its vote, meeting or period with names, and nothing else. */
@QuarkusTest
class AuditorIT {
    private static final String LINKS = "/api/v1/spaces/{id}/auditor-links";

    FakeUserService users;
    FakeProposalService proposals;
    BackingServices backing;

    @Inject ArchiveFixture archives;
    @Inject Votes votes;
    @Inject Ledger ledger;
    @Inject MovableClock clock;

    private FakeSpace space;
    private VoterClient admin;

    @BeforeEach
    void aPrivateSpace() {
        space = users.aSpace("PRIVATE");
        admin = named("Grace", space.aMember("ADMIN", 1));
    }

    @Test
    void aPeriodShowsWhatItsPreviewHasListedAndNothingOutside() {
        Proposal inside = decided();
        Proposal before = decided();
        Proposal atTheEnd = decided();
        Proposal running = votes.open(Proposal.running(space.id()));
        Instant from = Instant.parse("2024-01-01T00:00:00Z");
        Instant until = Instant.parse("2025-01-01T00:00:00Z");
        FakeSpace own = space;
        VoterClient ownAdmin = admin;
        aPrivateSpace();
        Proposal foreign = decided();
        VoterClient foreignAdmin = admin;
        UUID foreignSpace = space.id();
        space = own;
        admin = ownAdmin;
        Map.of(inside, from, before, from.minusSeconds(1), atTheEnd, until, foreign, from)
                .forEach((vote, end) ->
                        ledger.tamper(
                                "UPDATE box SET ends_at = '%s' WHERE proposal_id = ?"
                                        .formatted(end.toString().replace("Z", "")),
                                vote.id()));
        Map<String, String> year = Map.of("from", from.toString(), "until", until.toString());

        post("/preview", year).statusCode(200).body("votes.id", contains(inside.id().toString()));
        listed().body("items", empty());
        String link = make(year);

        read(link, "")
                .body(
                        "space.name",
                        equalTo(space.name()),
                        "votes.id",
                        contains(inside.id().toString()));
        archive(link, inside)
                .statusCode(200)
                .header("Content-Disposition", containsString(space.name()));
        for (Proposal outside : List.of(before, atTheEnd, running, foreign)) {
            archive(link, outside).statusCode(404);
            read(link, "/votes/" + outside.id() + "/names").statusCode(404);
            read(link, "/votes/" + outside.id() + "/minutes").statusCode(404);
        }
        String id = listed().body("items.kind", contains("PERIOD")).extract().path("items[0].id");
        foreignAdmin.with().delete(LINKS + "/" + id, foreignSpace).then().statusCode(204);
        read(link, "").statusCode(200);
        admin.with().delete(LINKS + "/" + id, space.id()).then().statusCode(204);
        read(link, "").statusCode(404);
        read(link, "/weight-changes").statusCode(404);
        archive(link, inside).statusCode(404);
        post("", Map.of("voteId", foreign.id())).statusCode(404);
    }

    @Test
    void theCommandComparesARegisterAndListsAnInviteeWhoJoinedOnce(@TempDir Path folder)
            throws IOException {
        VoterClient ada = named("Ada Okafor", space.aMember(3));
        VoterClient ben = named("=Ben", space.aMember(2));
        space.delegate(ben.userId(), ada.userId(), "SPACE", 10_000);
        UUID invitation = space.invitations().invite(7);
        named("Ines as invited", invitation);
        named("Omar", space.invitations().invite(4));
        Proposal vote = Proposal.running(space.id()).ruledBy("{\"inviteesEligible\":true}");
        archives.open(vote);
        VoterClient ines = named("Inês", UUID.randomUUID());
        space.invitations().accept(invitation, ines.userId());
        ines.cast(vote, 1).then().statusCode(201);
        ada.cast(vote, 2).then().statusCode(201);
        archives.close(vote, admin);
        String link = make(Map.of("voteId", vote.id()));
        Path register = folder.resolve("register.csv");
        Path voters = folder.resolve("voters.csv");
        Files.writeString(
                register,
                "Name;Anteile\nOkafor, Ada;3,0\nBen;2,5\nInês;7\nOmar;4\nCem;1\n",
                Charset.forName("windows-1252"));

        ArchiveFixture.Verdict verdict =
                verify(
                        null,
                        address(link),
                        "--register",
                        register.toString(),
                        "--voters",
                        voters.toString(),
                        "--strict");

        assertThat(verdict.output())
                .contains(
                        "3 differences",
                        "WEIGHT   Ben, line 3, weight 2.5: the vote has weight 2, represented",
                        "MISSING  Cem, line 6",
                        "ADDED    Grace (" + admin.userId(),
                        "Names are the platform's word");
        assertThat(verdict.status()).isEqualTo(4);
        assertThat(Files.readAllLines(voters).stream().skip(1).map(line -> line.split(",", 3)[2]))
                .containsExactlyInAnyOrder(
                        "Grace,1,not voted",
                        "Ada Okafor,3,voted",
                        "\"'=Ben\",2,represented",
                        "\"Inês\",7,voted",
                        "Omar,4,not voted");
        read(link, "/votes/" + vote.id() + "/names")
                .body(
                        "items.name",
                        containsInAnyOrder("Grace", "Ada Okafor", "=Ben", "Inês", "Omar"));

        Path archive =
                Files.write(
                        folder.resolve("archive.zip"), archive(link, vote).extract().asByteArray());
        assertThat(verify(null, archive.toString(), "--register", register.toString()).output())
                .contains("Add --names");
        assertThat(
                        verify(
                                        null,
                                        archive.toString(),
                                        "--register",
                                        register.toString(),
                                        "--names",
                                        voters.toString())
                                .output())
                .contains("3 differences");
        assertThat(verify(null, archive.toString(), "--voters", register.toString()).output())
                .contains("exists already");
        assertVerified(verify(null, address(link), "--register", voters.toString(), "--strict"));
    }

    @Test
    void aMeetingHasItsArchiveAndMinutesOnceItIsFinished(@TempDir Path folder) throws IOException {
        Hall hall =
                new Hall(proposals, space, "HALL")
                        .with("{\"joining\":\"https://call.example/secret\"}");
        named("Chair", hall.chair.userId());
        VoterClient excluded = named("Excluded", space.aMember(5));
        hall.checkIn(hall.chair);
        Proposal vote = hall.open(hall.motion(), excluded);
        hall.chair.cast(vote, 1).then().statusCode(201);
        hall.count(vote, clock, votes);
        Map<String, UUID> scope = Map.of("meetingId", hall.meeting.id());
        String meeting = "/meetings/" + hall.meeting.id();
        String period =
                make(Map.of("from", "2024-01-01T00:00:00Z", "until", "2033-01-01T00:00:00Z"));
        post("", scope).body("code", equalTo("meeting-state"));
        read(period, meeting + "/minutes").statusCode(404);
        read(period, "").body("meetings", empty(), "votes.id", contains(vote.id().toString()));
        Tellers.verified(hall);
        Proposal other = decided();

        String link = make(scope);

        Path voters = folder.resolve("voters.csv");
        assertVerified(verify(null, address(link), "--voters", voters.toString()));
        assertThat(Files.readString(voters)).contains("Chair,1,voted", "Excluded,0,excluded");
        read(link, meeting + "/minutes")
                .body(
                        "meeting.details.joining",
                        nullValue(),
                        "names.name",
                        hasItems("Chair", "Excluded"))
                .body("names.name", not(hasItems("Grace")));
        read(link, "/votes/" + vote.id() + "/minutes")
                .body("proposal.title", equalTo("A motion"), "proposal", not(hasKey("authorId")))
                .body("result.result.cast.ballots", equalTo("1"));
        read(link, "/weight-changes").statusCode(200);
        read(period, "")
                .body("meetings.voteIds", contains(List.of(vote.id().toString())))
                .body("votes.id", contains(other.id().toString()));
        read(period, meeting + "/archive").statusCode(200);
        archive(link, other).statusCode(404);
        String ofItsVote = make(Map.of("voteId", vote.id()));
        String ofAnotherYear =
                make(Map.of("from", "2020-01-01T00:00:00Z", "until", "2021-01-01T00:00:00Z"));
        for (String narrower : List.of(ofItsVote, ofAnotherYear)) {
            read(narrower, meeting + "/archive").statusCode(404);
            assertThat(isCovered(narrower, hall.meeting.id())).isFalse();
        }
        assertThat(isCovered(link, hall.meeting.id())).isTrue();
        listed().body("items.title", hasItems("General meeting", "A motion"));
    }

    @Test
    void theChangesOfWeightsAreThoseOfTheScopeWithNames() {
        VoterClient ada = named("Ada", space.aMember(3));
        Instant at = Instant.parse("2024-06-01T00:00:00Z");
        users.audits().changeWeight(space.id(), at, ada.userId(), admin.userId(), 30);
        users.audits()
                .changeWeight(
                        space.id(), at.plus(Duration.ofDays(400)), ada.userId(), admin.userId(), 3);

        String link = make(Map.of("from", "2024-01-01T00:00:00Z", "until", "2025-01-01T00:00:00Z"));

        read(link, "/weight-changes")
                .body(
                        "items.name",
                        contains("Ada"),
                        "items.byName",
                        contains("Grace"),
                        "items.after",
                        contains("30"));
        read(link, "/weight-changes?cursor=broken").statusCode(400);
        users.startOutage();
        try {
            read(link, "/weight-changes").statusCode(503);
        } finally {
            users.clearFaults();
        }
    }

    @Test
    void aLinkOfAnEarlierReleaseIsListedAndKeepsToItsArchive() {
        Proposal vote = decided();
        ledger.tamper(
                "INSERT INTO auditor_link (proposal_id, secret_hash, expires_at) VALUES (?, x'%s', '2999-01-01')"
                        .formatted(Sha256.hex(vote.id().toString())),
                vote.id());
        String link = "/p/" + vote.id() + "/auditor#" + vote.id();

        assertVerified(verify(null, address(link)));
        read(link, "").body("showsNames", equalTo(false));
        read(link, "/votes/" + vote.id() + "/names").statusCode(403);
        read(link, "/votes/" + vote.id() + "/minutes").statusCode(403);
        read(link, "/weight-changes").statusCode(403);
        listed().body("items.id", contains(vote.id().toString()));
    }

    @Test
    void onlyAdminsMakeLinksAndOnlyForOneSoundScope() {
        Map<String, String> year =
                Map.of("from", "2024-01-01T00:00:00Z", "until", "2025-01-01T00:00:00Z");
        VoterClient.of(space.aMember(1))
                .with()
                .body(year)
                .post(LINKS, space.id())
                .then()
                .statusCode(403);
        RestAssured.get("/api/v1/auditor-link").then().statusCode(404);

        post("", Map.of()).statusCode(400);
        post("", Map.of("voteId", UUID.randomUUID(), "from", year.get("from"))).statusCode(400);
        post("", Map.of("from", year.get("until"), "until", year.get("from"))).statusCode(400);
        post("", Map.of("from", year.get("from"), "until", "2035-01-01T00:00:00Z")).statusCode(400);
        post("", Map.of("meetingId", UUID.randomUUID())).statusCode(404);
        for (int made = 0; made < 100; made++) {
            make(year);
        }
        post("", year).body("code", equalTo("state-conflict"));
    }

    @Test
    void theNamesOfManyVotersComeInPages(@TempDir Path folder) throws IOException {
        for (int member = 0; member < 2_100; member++) {
            named(
                    "Member " + member,
                    member % 20 == 0 ? space.invitations().invite(1) : space.aMember(1));
        }
        named("One more", space.aMember(1));
        Proposal vote = Proposal.running(space.id()).ruledBy("{\"inviteesEligible\":true}");
        archives.open(vote);
        archives.close(vote, admin);
        Path voters = folder.resolve("voters.csv");

        assertVerified(
                verify(
                        null,
                        address(make(Map.of("voteId", vote.id()))),
                        "--voters",
                        voters.toString()));

        assertThat(Files.readAllLines(voters))
                .hasSize(2_103)
                .noneMatch(line -> line.contains(",,"));
    }

    private VoterClient named(String name, UUID id) {
        users.audits().name(id, name);
        return VoterClient.of(id);
    }

    private Proposal decided() {
        Proposal vote = Proposal.running(space.id());
        archives.open(vote);
        archives.close(vote, admin);
        return vote;
    }

    private ValidatableResponse post(String rest, Map<String, ?> scope) {
        return admin.with().body(scope).post(LINKS + rest, space.id()).then();
    }

    private String make(Map<String, ?> scope) {
        return post("", scope).statusCode(200).extract().path("path");
    }

    private ValidatableResponse listed() {
        return admin.with().get(LINKS, space.id()).then().statusCode(200);
    }

    private boolean isCovered(String link, UUID meetingId) {
        return with(link)
                        .header(InternalOnly.SECRET_HEADER, backing.secrets().value("internal"))
                        .get("/internal/v1/meetings/{id}/auditor-link", meetingId)
                        .statusCode()
                == 204;
    }

    private static ValidatableResponse read(String link, String rest) {
        return with(link).get("/api/v1/auditor-link" + rest).then();
    }

    private static ValidatableResponse archive(String link, Proposal vote) {
        return with(link).get("/api/v1/proposals/{id}/ballots/export/archive", vote.id()).then();
    }

    private static RequestSpecification with(String link) {
        return RestAssured.given().header("Auditor-Link", link.substring(link.indexOf('#') + 1));
    }

    private static String address(String link) {
        return "http://127.0.0.1:" + RestAssured.port + link;
    }
}
