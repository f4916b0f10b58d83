package com.rechain.dao.proposal.search;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.aDraft;
import static com.rechain.dao.proposal.Fixture.aPublished;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.publish;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.backing.PausedReplica;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Authors read what they have just written, also without a Freshness-Token and while the replica
 * lags.
 */
@QuarkusTest
class PlainClientIT {
    BackingServices backing;
    FakeUserService users;

    @Test
    void authorsReadTheirDraftsEditsAndPublishedProposals() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        try (PausedReplica _ = new PausedReplica(backing)) {
            UUID id = aDraft(space.id(), author);
            read(author, PROPOSAL, id).statusCode(200);
            read(author, PROPOSALS + "?authorId=me").body("items.id", contains(id.toString()));

            edit(author, id, "A title that was changed");
            read(author, PROPOSAL, id).body("title", equalTo("A title that was changed"));
            read(author, PROPOSAL + "/versions", id).body("items", hasSize(2));

            publish(author, id);
            read(author, PROPOSAL, id).body("state", equalTo("PENDING"));
            read(author, PROPOSALS + "?spaceId=" + space.id())
                    .body("items.id", contains(id.toString()));
            read(author, PROPOSALS + "?q=changed&spaceId=" + space.id())
                    .body("items.id", contains(id.toString()));
        }
    }

    @Test
    void authorsReadTheirCommentsAndDiscardedDrafts() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        try (PausedReplica _ = new PausedReplica(backing)) {
            UUID id = aPublished(space.id(), author);
            String comment = say(author, id);
            read(author, PROPOSAL + "/comments", id).body("items.id", contains(comment));
            as(author).delete(PROPOSAL + "/comments/" + comment, id).then().statusCode(204);
            read(author, PROPOSAL + "/comments", id).body("items[0].deletedAt", notNullValue());

            UUID draft = aDraft(space.id(), author);
            as(author).delete(PROPOSAL, draft).then().statusCode(204);
            read(author, PROPOSAL, draft).statusCode(404);
            read(author, PROPOSALS + "?state=DRAFT").body("items", empty());
        }
    }

    private static void edit(UUID author, UUID id, String title) {
        as(author)
                .header("If-Match", "*")
                .body(Map.of("title", title))
                .patch(PROPOSAL, id)
                .then()
                .statusCode(200);
    }

    private static String say(UUID author, UUID id) {
        return as(author)
                .body(Map.of("body", "Who pays for it?"))
                .post(PROPOSAL + "/comments", id)
                .then()
                .statusCode(201)
                .extract()
                .path("id");
    }

    private static ValidatableResponse read(UUID reader, String path, Object... values) {
        return as(reader).get(path, values).then();
    }
}
