package com.rechain.dao.proposal.personaldata;

import static com.rechain.dao.proposal.Fixture.BODY;
import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.TITLE;
import static com.rechain.dao.proposal.Fixture.aDraft;
import static com.rechain.dao.proposal.Fixture.aPublished;
import static com.rechain.dao.proposal.Fixture.as;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.proposal.meeting.Club;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.security.TestTokens;
import com.rechain.dao.test.stored.StoredTexts;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Authors get all that they have written, and a closed account leaves nothing that is private. */
@QuarkusTest
class PersonalDataIT {
    private static final String COMMENTS = PROPOSAL + "/comments";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    BackingServices backing;
    FakeUserService users;
    @Inject Primary primary;

    @Test
    void allMyProposalsAndCommentsAreThereWithTheirEarlierTexts() {
        FakeSpace space = users.aSpace();
        UUID ada = space.aMember(5);
        UUID ben = space.aMember(5);
        UUID draft = aDraft(space.id(), ada);
        as(ada).header("If-Match", "*")
                .body(Map.of("title", "Fund the new harbour library"))
                .patch(PROPOSAL, draft)
                .then()
                .statusCode(200);
        UUID published = aPublished(space.id(), ada);
        UUID comment = comment(ada, published, "The roof leaks.");
        as(ada).header("If-Match", "\"1\"")
                .body(Map.of("body", "The roof leaks badly."))
                .put(COMMENTS + "/{comment}", published, comment)
                .then()
                .statusCode(200);
        comment(ben, published, "Does it?");

        JsonPath data = data(ada);

        assertThat(data.getList("proposals.id"))
                .containsExactly(draft.toString(), published.toString());
        assertThat(data.getList("proposals[0].versions.content.title"))
                .containsExactly(TITLE, "Fund the new harbour library");
        assertThat(data.getString("proposals[1].body")).isEqualTo(BODY);
        assertThat(data.getList("comments.body")).containsExactly("The roof leaks badly.");
        assertThat(data.getList("comments[0].earlierTexts.body"))
                .containsExactly("The roof leaks.");
    }

    @Test
    void mySignaturesAndReportsAreThereAndWhatModeratorsDid() {
        FakeSpace space = users.aSpace();
        UUID ada = space.aMember(5);
        UUID ben = space.aMember(5);
        UUID moderator = space.aMember("MODERATOR", 1);
        UUID published = aPublished(space.id(), ben);
        UUID mine = comment(ada, published, "This is rude.");
        UUID other = comment(ben, published, "So is this.");
        act(ada, published, other, "report");
        act(moderator, published, mine, "hide");
        calendar(ada, space);
        Sql.of(
                        "INSERT INTO proposal_signature (proposal_id, user_id, signed_at)"
                                + " VALUES (?, ?, ?)")
                .with(published, ada, Instant.EPOCH)
                .update(primary);

        JsonPath data = data(ada);

        assertThat(data.getList("reports.commentId")).containsExactly(other.toString());
        assertThat(data.getList("moderation.action")).containsExactly("COMMENT_HIDDEN");
        assertThat(data.getList("moderation.commentId")).containsExactly(mine.toString());
        assertThat(data.getList("signatures.proposalId")).containsExactly(published.toString());
        assertThat(data.getList("calendars.spaceId")).containsExactly(space.id().toString());
    }

    @Test
    void myOfficesAmendmentsAndExclusionsAreThere() {
        Club club = new Club(users.aSpace()).noticed();
        club.amend("The fee is 50.");
        String vote =
                club.open(Club.ELECTION, Map.of("excluded", List.of(club.member)))
                        .statusCode(200)
                        .extract()
                        .path("publication.proposalId");

        JsonPath data = data(club.member);

        assertThat(data.getList("meetings[0].amendments.text.body"))
                .containsExactly("The fee is 50.");
        assertThat(data.getList("meetings[0].excludedFrom")).containsExactly(vote);
        assertThat(data.getList("meetings.chair")).containsExactly(false);
        assertThat(data(club.chair).getList("meetings.chair")).containsExactly(true);
    }

    @Test
    void moreCommentsThanAPageAreAllThere() {
        FakeSpace space = users.aSpace();
        UUID ada = space.aMember(5);
        UUID published = aPublished(space.id(), ada);
        for (int i = 0; i < 201; i++) {
            comment(ada, published, "Number " + i);
        }

        assertThat(data(ada).getList("comments.body"))
                .hasSize(201)
                .startsWith("Number 0", "Number 1")
                .endsWith("Number 200");
    }

    @Test
    void aClosedAccountLeavesOnlyWhatOthersCanRead() {
        FakeSpace space = users.aSpace("PRIVATE");
        UUID ada = space.aMember(5);
        UUID draft = aDraft(space.id(), ada);
        UUID published = aPublished(space.id(), ada);
        UUID comment = comment(ada, published, "The roof leaks.");
        String calendar = calendar(ada, space);
        given().get(calendar).then().statusCode(200);

        closes(ada);

        await().atMost(LIMIT).until(() -> given().get(calendar).statusCode() == 404);
        JsonPath data = data(ada);
        assertThat(data.getList("proposals.id")).containsExactly(published.toString());
        assertThat(data.getList("comments.id")).containsExactly(comment.toString());
        as(ada).get(PROPOSAL, draft).then().statusCode(404);
    }

    @Test
    void theCalendarOfASuspendedAccountEndsAndItsDraftsStay() {
        FakeSpace space = users.aSpace("PRIVATE");
        UUID ada = space.aMember(5);
        UUID draft = aDraft(space.id(), ada);
        String calendar = calendar(ada, space);

        send(
                "user.suspended.v1",
                ada,
                "{\"userId\":\"%s\",\"reason\":\"spam\",\"suspendedAt\":\"2026-01-01T00:00:00Z\"}"
                        .formatted(ada));

        await().atMost(LIMIT).until(() -> given().get(calendar).statusCode() == 404);
        assertThat(data(ada).getList("proposals.id")).containsExactly(draft.toString());
    }

    @Test
    void noColumnHasTheNameOfAPerson() {
        FakeSpace space = users.aSpace();
        UUID ada = space.aMember(5);
        String handle = "ada-" + ada.toString().substring(24);
        UUID published = aPublished(space.id(), ada);

        given().auth()
                .oauth2(TestTokens.draft(ada, handle).signed())
                .contentType(ContentType.JSON)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .body(Map.of("body", "The roof leaks."))
                .post(COMMENTS, published)
                .then()
                .statusCode(201);

        assertThat(stored(handle)).isEmpty();
    }

    private JsonPath data(UUID person) {
        return given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .get("/internal/v1/people/{id}/data", person)
                .then()
                .statusCode(200)
                .extract()
                .jsonPath();
    }

    private List<String> stored(String text) {
        return primary.call(connection -> StoredTexts.find(connection, text));
    }

    private void closes(UUID person) {
        send(
                "user.updated.v1",
                person,
                """
                {"userId":"%s","handle":"deleted-%s","displayName":"Deleted account","updatedAt":"2026-01-01T00:00:00Z"}\
                """
                        .formatted(person, person.toString().substring(24)));
    }

    private void send(String type, UUID person, String payload) {
        EventContract.assertKept(type, payload);
        new FakeServiceEvents().send("user-events", UUID.randomUUID(), type, person, payload);
    }

    private static String calendar(UUID member, FakeSpace space) {
        return as(member)
                .post(PROPOSALS + "/calendar/address?spaceId={space}", space.id())
                .then()
                .statusCode(200)
                .extract()
                .path("path");
    }

    private static void act(UUID by, UUID proposal, UUID comment, String action) {
        as(by).body(Map.of("reason", "It is an insult."))
                .post(COMMENTS + "/{comment}/" + action, proposal, comment)
                .then()
                .statusCode(204);
    }

    private static UUID comment(UUID author, UUID proposal, String body) {
        return UUID.fromString(
                as(author)
                        .body(Map.of("body", body))
                        .post(COMMENTS, proposal)
                        .then()
                        .statusCode(201)
                        .extract()
                        .path("id"));
    }
}
