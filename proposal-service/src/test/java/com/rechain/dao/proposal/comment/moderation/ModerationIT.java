package com.rechain.dao.proposal.comment.moderation;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.aPublished;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.inDays;
import static com.rechain.dao.proposal.Fixture.now;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Members report comments; moderators keep order, and everyone can read what they did. */
@QuarkusTest
class ModerationIT {
    private static final String COMMENTS = PROPOSAL + "/comments";
    private static final String COMMENT = COMMENTS + "/{commentId}";
    private static final String LOG = PROPOSALS + "/moderation-log?spaceId={space}";
    private static final String REPORTS = PROPOSALS + "/reports?spaceId={space}";
    private static final String MUTED = PROPOSALS + "/muted-members/{userId}?spaceId={space}";
    private static final Map<String, String> REASON = Map.of("reason", "It is an insult.");

    FakeUserService users;
    BackingServices backing;

    private FakeSpace space;
    private UUID member;
    private UUID moderator;
    private UUID proposal;

    @BeforeEach
    void aDiscussion() {
        space = users.aSpace();
        member = space.aMember(1);
        moderator = space.aMember("MODERATOR", 1);
        proposal = aPublished(space.id(), space.aMember(5));
    }

    @Test
    void aCachedPageOfCommentsTellsWhetherTheDiscussionIsOpen() {
        String page = PROPOSAL + "/comments?limit=50";
        given().get(page, proposal)
                .then()
                .body("discussion.open", equalTo(true))
                .header("Cache-Control", CacheControlValues.FOR_EVERYONE);

        as(moderator)
                .body(REASON)
                .post(PROPOSAL + "/discussion/close", proposal)
                .then()
                .statusCode(204);

        given().get(page, proposal)
                .then()
                .body("discussion.open", equalTo(false))
                .body("discussion.reason", equalTo(REASON.get("reason")));
    }

    @Test
    void aReportedCommentWaitsForAModerator() {
        String comment = said(member, "This is rude.");
        UUID reporter = space.aMember(1);

        act(reporter, comment, "report").statusCode(204);
        act(reporter, comment, "report").statusCode(204);

        as(moderator)
                .header("Freshness-Token", now())
                .get(REPORTS, space.id())
                .then()
                .statusCode(200)
                .body("items.commentId", contains(comment))
                .body("items[0].body", equalTo("This is rude."))
                .body("items[0].reason", equalTo(REASON.get("reason")));
        as(member).get(REPORTS, space.id()).then().statusCode(403);
        act(UUID.randomUUID(), comment, "report").statusCode(403);
        EventContract.assertKept(
                "comment.reported.v1",
                new KafkaProbe(backing)
                        .await("proposal-events", "comment.reported.v1", proposal)
                        .value());

        act(moderator, comment, "dismiss-reports").statusCode(204);

        as(moderator)
                .header("Freshness-Token", now())
                .get(REPORTS, space.id())
                .then()
                .body("items", hasSize(0));
        log().body("items.action", contains("REPORTS_DISMISSED"));
    }

    @Test
    void aHiddenCommentKeepsItsTextForModerators() {
        String comment = said(member, "This is rude.");

        act(member, comment, "hide").statusCode(403);
        act(moderator, comment, "hide").statusCode(204);
        act(moderator, comment, "hide").statusCode(204);

        comments()
                .body("items[0].body", nullValue())
                .body("items[0].hideReason", equalTo(REASON.get("reason")));
        revisions(space.aMember(1), comment).statusCode(403);
        revisions(moderator, comment).body("revisions.body", contains("This is rude."));
        as(member).delete(COMMENT, proposal, comment).then().statusCode(204);
        revisions(moderator, comment).body("revisions.body", contains("This is rude."));
        log().body("items.action", contains("COMMENT_HIDDEN"))
                .body("items[0].moderatorId", equalTo(moderator.toString()))
                .body("items[0].userId", equalTo(member.toString()));
        EventContract.assertKept(
                "moderation.acted.v1",
                new KafkaProbe(backing)
                        .await("proposal-events", "moderation.acted.v1", space.id())
                        .value());
    }

    @Test
    void notificationServiceLearnsWhatHasBecomeOfACommentAndOfAMute() {
        String comment = said(member, "What do you say, @anna?");
        act(space.aMember(1), comment, "report").statusCode(204);
        internal("comments", comment)
                .body("reported", contains(true))
                .body("hidden", contains(false))
                .body("[0].mentions", contains("anna"));

        act(moderator, comment, "hide").statusCode(204);
        internal("comments", comment)
                .body("reported", contains(false))
                .body("hidden", contains(true))
                .body("takenDown", contains(false));

        as(member).delete(COMMENT, proposal, comment).then().statusCode(204);
        internal("comments", comment).body("takenDown", contains(true));

        mute(moderator, member, inDays(1).toString()).statusCode(200);
        internal("mutes", member).body("spaceId", contains(space.id().toString()));
        internal("mutes", moderator).body("$", hasSize(0));
    }

    @Test
    void anEditAnnouncesTheMentionsThatItAdds() {
        String comment = said(member, "Ask @anna.");

        as(member)
                .header("If-Match", "\"1\"")
                .body(Map.of("body", "Ask @anna or @ben."))
                .put(COMMENT, proposal, comment)
                .then()
                .statusCode(200);

        String event =
                new KafkaProbe(backing)
                        .await("proposal-events", "comment.mentions-added.v1", proposal)
                        .value();
        EventContract.assertKept("comment.mentions-added.v1", event);
        assertThat(event).contains("\"ben\"").doesNotContain("anna");
    }

    @Test
    void aHiddenCommentCanBeShownAgain() {
        String comment = said(member, "This is fine.");
        act(moderator, comment, "hide").statusCode(204);

        act(moderator, comment, "show").statusCode(204);

        comments().body("items[0].body", equalTo("This is fine."));
        log().body("items.action", contains("COMMENT_SHOWN", "COMMENT_HIDDEN"));
    }

    @Test
    void anEditedCommentKeepsItsEarlierTexts() {
        String comment = said(member, "The roof costs 5,000.");
        Map<String, String> edited = Map.of("body", "The roof costs 6,000.");

        as(member).body(edited).put(COMMENT, proposal, comment).then().statusCode(428);
        as(moderator)
                .header("If-Match", "\"1\"")
                .body(edited)
                .put(COMMENT, proposal, comment)
                .then()
                .statusCode(403);
        as(member)
                .header("If-Match", "\"1\"")
                .body(edited)
                .put(COMMENT, proposal, comment)
                .then()
                .statusCode(200)
                .header("ETag", equalTo("\"2\""))
                .body("body", equalTo("The roof costs 6,000."));
        as(member)
                .header("If-Match", "\"1\"")
                .body(Map.of("body", "The roof costs 7,000."))
                .put(COMMENT, proposal, comment)
                .then()
                .statusCode(412);

        revisions(space.aMember(1), comment)
                .body("revisions.body", contains("The roof costs 5,000.", "The roof costs 6,000."));
    }

    @Test
    void authorsCanRemoveTheirOwnWordsForGood() {
        String comment = said(member, "I regret this.");

        as(member).delete(COMMENT, proposal, comment).then().statusCode(204);

        revisions(moderator, comment).body("revisions", hasSize(0));
        log().body("items", hasSize(0));
    }

    @Test
    void whatAModeratorTakesDownIsLoggedAndNotErased() {
        String comment = said(member, "This is rude.");

        as(moderator).delete(COMMENT, proposal, comment).then().statusCode(204);

        comments().body("items[0].body", nullValue());
        revisions(moderator, comment).body("revisions.body", contains("This is rude."));
        revisions(member, comment).statusCode(403);
        log().body("items.action", contains("COMMENT_TAKEN_DOWN"));
    }

    @Test
    void nobodyWritesInAClosedDiscussion() {
        as(member)
                .body(REASON)
                .post(PROPOSAL + "/discussion/close", proposal)
                .then()
                .statusCode(403);
        as(moderator)
                .body(REASON)
                .post(PROPOSAL + "/discussion/close", proposal)
                .then()
                .statusCode(204);

        say(member, "One more thing").statusCode(409).body("code", equalTo("discussion-closed"));
        given().get(PROPOSAL + "/discussion", proposal)
                .then()
                .body("open", equalTo(false))
                .body("reason", equalTo(REASON.get("reason")));

        as(moderator)
                .body(REASON)
                .post(PROPOSAL + "/discussion/open", proposal)
                .then()
                .statusCode(204);

        say(member, "One more thing").statusCode(201);
        log().body("items.action", contains("DISCUSSION_OPENED", "DISCUSSION_CLOSED"));
    }

    @Test
    void aMutedMemberWritesAgainLater() {
        mute(moderator, member, inDays(1).toString()).statusCode(200);

        say(member, "But I must say").statusCode(403).body("code", equalTo("muted"));
        as(moderator)
                .get(PROPOSALS + "/muted-members?spaceId={space}", space.id())
                .then()
                .body("items.userId", contains(member.toString()));

        as(moderator).delete(MUTED, member, space.id()).then().statusCode(204);

        say(member, "Thank you").statusCode(201);
        log().body("items.action", contains("MEMBER_UNMUTED", "MEMBER_MUTED"));
    }

    @Test
    void moderatorsMuteOnlyMembersWithALowerRoleAndForATime() {
        mute(moderator, space.aMember("OWNER", 1), inDays(1).toString()).statusCode(403);
        mute(member, space.aMember(1), inDays(1).toString()).statusCode(403);
        mute(moderator, UUID.randomUUID(), inDays(1).toString()).statusCode(404);
        mute(moderator, member, inDays(-1).toString()).statusCode(400);
        mute(moderator, member, inDays(400).toString()).statusCode(400);
    }

    private ValidatableResponse mute(UUID by, UUID userId, String until) {
        return as(by).body(Map.of("reason", "Insults", "until", until))
                .put(MUTED, userId, space.id())
                .then();
    }

    private ValidatableResponse internal(String route, Object id) {
        return given().header(InternalOnly.SECRET_HEADER, backing.secrets().value("internal"))
                .contentType("application/json")
                .body(Map.of("ids", List.of(id)))
                .post("/internal/v1/discussions/" + route)
                .then()
                .statusCode(200);
    }

    private String said(UUID author, String text) {
        return say(author, text).statusCode(201).extract().path("id");
    }

    private ValidatableResponse say(UUID author, String text) {
        return as(author).body(Map.of("body", text)).post(COMMENTS, proposal).then();
    }

    private ValidatableResponse act(UUID by, String comment, String action) {
        return as(by).body(REASON).post(COMMENT + "/" + action, proposal, comment).then();
    }

    private ValidatableResponse comments() {
        return given().header("Freshness-Token", now()).get(COMMENTS, proposal).then();
    }

    private ValidatableResponse revisions(UUID reader, String comment) {
        return as(reader)
                .header("Freshness-Token", now())
                .get(COMMENT + "/revisions", proposal, comment)
                .then();
    }

    private ValidatableResponse log() {
        return given().header("Freshness-Token", now()).get(LOG, space.id()).then().statusCode(200);
    }
}
