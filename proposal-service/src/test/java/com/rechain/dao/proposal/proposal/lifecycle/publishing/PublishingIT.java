package com.rechain.dao.proposal.proposal.lifecycle.publishing;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.aDraft;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.created;
import static com.rechain.dao.proposal.Fixture.draft;
import static com.rechain.dao.proposal.Fixture.inDays;
import static com.rechain.dao.proposal.Fixture.now;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Drafts that cannot be published, and repeated requests to publish. */
@QuarkusTest
class PublishingIT {
    FakeUserService users;
    BackingServices backing;

    @Test
    void aDraftWithAPastVotingWindowIsNotPublished() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        Map<String, Object> draft = draft(space.id());
        Instant startsAt = Instant.now().plusSeconds(5);
        draft.put("startsAt", startsAt.toString());
        UUID id = created(author, draft);

        await().until(() -> Instant.now().isAfter(startsAt.plusMillis(200)));

        as(author)
                .post(PROPOSAL + "/publish", id)
                .then()
                .statusCode(409)
                .body("code", equalTo("schedule-passed"))
                .body("errors.field", hasItem("startsAt"));
        as(author)
                .header("Freshness-Token", now())
                .get(PROPOSAL, id)
                .then()
                .body("state", equalTo("DRAFT"));
    }

    @Test
    void publishingTwiceIsAConflictUnlessItIsTheSameRequest() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        UUID id = aDraft(space.id(), author);
        String key = "publish-" + UUID.randomUUID();

        String first =
                as(author)
                        .header("Idempotency-Key", key)
                        .post(PROPOSAL + "/publish", id)
                        .asString();
        String again =
                as(author)
                        .header("Idempotency-Key", key)
                        .post(PROPOSAL + "/publish", id)
                        .asString();

        assertThat(again).isEqualTo(first);
        as(author)
                .post(PROPOSAL + "/publish", id)
                .then()
                .statusCode(409)
                .body("state", equalTo("PENDING"));
    }

    @Test
    void anOlderDraftWithChoicesThatLookAlikeIsNotPublished() throws SQLException {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        Map<String, Object> draft = draft(space.id());
        draft.put("system", "single-choice");
        draft.put("choices", List.of("Yes", "No"));
        UUID id = created(author, draft);
        try (Connection primary = backing.primary().connect();
                PreparedStatement old =
                        primary.prepareStatement(
                                "UPDATE proposals.proposal SET choices = ? WHERE id = ?")) {
            old.setString(1, "[\"Yes\",\"Yes\u200b\"]");
            old.setBytes(2, Ids.toBytes(id));
            old.executeUpdate();
        }

        as(author)
                .post(PROPOSAL + "/publish", id)
                .then()
                .statusCode(409)
                .body("code", equalTo("text-unfit"))
                .body("errors.field", hasItem("choices[1]"));
    }

    @Test
    void formerMembersCannotPublish() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        UUID id = aDraft(space.id(), author);

        space.remove(author);

        as(author).post(PROPOSAL + "/publish", id).then().statusCode(403);
        as(author)
                .header("Freshness-Token", now())
                .get(PROPOSAL, id)
                .then()
                .body("state", equalTo("DRAFT"));
    }

    @Test
    void aVoteMayLastAtMostAYear() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        Map<String, Object> draft = draft(space.id());

        draft.put("endsAt", inDays(367).toString());
        as(author)
                .body(draft)
                .post("/api/v1/proposals")
                .then()
                .statusCode(400)
                .body("errors.rule", hasItem("voting-period"));
        draft.put("endsAt", Instant.now().plusSeconds(59).toString());
        as(author)
                .body(draft)
                .post("/api/v1/proposals")
                .then()
                .statusCode(400)
                .body("errors.rule", hasItem("voting-period"));
        draft.put("endsAt", Instant.now().plusSeconds(90).toString());
        as(author).body(draft).post("/api/v1/proposals").then().statusCode(201);
    }
}
