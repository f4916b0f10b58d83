package com.rechain.dao.media.upkeep.removal;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.media.support.Events;
import com.rechain.dao.media.support.SamplePictures;
import com.rechain.dao.media.support.Uploader;
import com.rechain.dao.platform.security.AccessTokenVerifier;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.security.TestTokens;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** People take back what they do not need; what moderators remove is gone for good. */
@QuarkusTest
class RemovalIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    BackingServices backing;
    FakeUserService users;
    FakeProposalService proposals;

    private final Events events = new Events();
    private final byte[] picture = SamplePictures.png(60, 40);
    private FakeSpace space;
    private Uploader member;
    private String key;

    @BeforeEach
    void aPicture() {
        space = users.aSpace();
        member = new Uploader(space.aMember(1));
        key = member.keyOf(space.id(), "a.png", picture);
    }

    @Test
    void peopleRemoveTheirOwnFilesAsLongAsNothingUsesThem() {
        proposals.files().add(hash());
        member.removes(key, null).statusCode(409).body("code", equalTo("file-in-use"));
        proposals.files().remove(hash());

        member.removes(key, null).statusCode(204);

        member.removes(key, null).statusCode(404);
        await().atMost(LIMIT)
                .untilAsserted(() -> given().get("/images/" + key).then().statusCode(404));
        member.sends(space.id(), "a.png", picture).statusCode(201);
    }

    @Test
    void aFileThatAnotherMemberHasJustSentTooStays() {
        new Uploader(space.aMember(1)).sends(space.id(), "b.png", picture).statusCode(200);

        member.removes(key, null).statusCode(409).body("code", equalTo("file-in-use"));

        given().get("/images/" + key).then().statusCode(200);
    }

    @Test
    void peopleRemoveAFileThatTheyHaveSentTwice() {
        member.sends(space.id(), "b.png", picture).statusCode(200);

        member.removes(key, null).statusCode(204);
    }

    @Test
    void withoutAnAnswerNothingIsRemoved() {
        proposals.files().areAway(true);
        try {
            member.removes(key, null).statusCode(503);
        } finally {
            proposals.files().areAway(false);
        }

        proposals.files().areOld(true);
        try {
            member.removes(key, null).statusCode(503);
        } finally {
            proposals.files().areOld(false);
        }
        given().get("/images/" + key).then().statusCode(200);
    }

    @Test
    void moderatorsRemoveFilesForGoodAndSayWhy() {
        Uploader moderator = new Uploader(space.aMember("MODERATOR", 1));
        proposals.files().add(hash());
        moderator.removes(key, null).statusCode(400).body("errors[0].field", equalTo("reason"));

        moderator.removes(key, "Not ours").statusCode(204);

        await().atMost(LIMIT)
                .untilAsserted(() -> given().get("/images/" + key).then().statusCode(404));
        member.sends(space.id(), "a.png", picture)
                .statusCode(409)
                .body("code", equalTo("file-removed"));
        ConsumerRecord<String, String> event =
                new KafkaProbe(backing).await("media-events", "file.removed.v1", space.id());
        EventContract.assertKept("file.removed.v1", event.value());
        assertThat(event.value()).contains(key, "Not ours", moderator.userId().toString());
    }

    @Test
    void othersMayNotRemoveFiles() {
        FakeSpace hidden = users.aSpace("PRIVATE");
        String secret = new Uploader(hidden.aMember(1)).keyOf(hidden.id(), "a.png", picture);

        new Uploader(space.aMember(1)).removes(key, "Mine").statusCode(403);
        new Uploader(UUID.randomUUID()).removes(key, "Mine").statusCode(403);
        Uploader stranger = new Uploader(UUID.randomUUID());
        String missing = "a".repeat(32) + secret.substring(32);
        String detail = stranger.removes(missing, "Mine").statusCode(404).extract().path("detail");
        stranger.removes(secret, "Mine").statusCode(404).body("detail", equalTo(detail));
    }

    @Test
    void operatorsRemoveAllFilesButNotTheirPrograms() {
        UUID operator = UUID.randomUUID();
        users.appointOperator(operator);
        String portrait = member.keyOf(null, "a.png", picture);

        given().auth()
                .oauth2(
                        TestTokens.draft(operator, "ada")
                                .claim("aud", AccessTokenVerifier.PROGRAM_AUDIENCE)
                                .claim(AccessTokenVerifier.SCOPE_CLAIM, "manage")
                                .signed())
                .queryParam("reason", "Spam")
                .delete(Uploader.PATH + "/{id}", key)
                .then()
                .statusCode(403);
        new Uploader(operator).removes(key, "Spam").statusCode(204);
        new Uploader(operator).removes(portrait, "Spam").statusCode(204);
    }

    @Test
    void filesOfAHiddenCommentAreWithheldUntilItIsShown() {
        events.moderated(UUID.randomUUID(), "COMMENT_HIDDEN", hash());
        events.moderated(space.id(), "COMMENT_HIDDEN", hash());
        await().atMost(LIMIT)
                .untilAsserted(() -> given().get("/images/" + key).then().statusCode(404));

        events.moderated(space.id(), "COMMENT_SHOWN", hash());
        await().atMost(LIMIT)
                .untilAsserted(() -> given().get("/images/" + key).then().statusCode(200));
    }

    @Test
    void theLogoOfASpaceIsShownAlthoughACommentWithItIsHidden() {
        events.moderated(space.id(), "COMMENT_HIDDEN", hash());
        await().atMost(LIMIT)
                .untilAsserted(() -> given().get("/images/" + key).then().statusCode(404));

        events.logoChanged(space.id(), key);

        await().atMost(LIMIT)
                .untilAsserted(() -> given().get("/images/" + key).then().statusCode(200));
    }

    @Test
    void aPictureOfAPersonIsShownAlthoughACommentWithItIsHidden() {
        String portrait = member.keyOf(null, "a.png", picture);

        events.moderated(space.id(), "COMMENT_HIDDEN", portrait.substring(0, 32));
        events.moderated(space.id(), "COMMENT_HIDDEN", hash());
        await().atMost(LIMIT)
                .untilAsserted(() -> given().get("/images/" + key).then().statusCode(404));

        given().get("/images/" + portrait).then().statusCode(200);
    }

    private String hash() {
        return key.substring(0, 32);
    }
}
