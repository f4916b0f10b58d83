package com.rechain.dao.media.upkeep.personaldata;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.media.support.Events;
import com.rechain.dao.media.support.SamplePictures;
import com.rechain.dao.media.support.Uploader;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** People get the list of their files. A closed account leaves only what others still need. */
@QuarkusTest
class PersonalDataIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    BackingServices backing;
    FakeUserService users;
    FakeProposalService proposals;

    private final Events events = new Events();

    @Test
    void myFilesAreInTheArchive() {
        FakeSpace space = users.aSpace();
        Uploader ada = new Uploader(space.aMember(1));
        String key = ada.keyOf(space.id(), "plan.pdf", SamplePictures.pdf());

        JsonPath data = data(ada.userId());

        assertThat(data.getList("files.address")).containsExactly("/files/" + key);
        assertThat(data.getList("files.name")).containsExactly("plan.pdf");
        assertThat(data.getList("incompleteUploads")).isEmpty();
    }

    @Test
    void aClosedAccountLeavesOnlyFilesInTexts() {
        FakeSpace space = users.aSpace();
        Uploader ada = new Uploader(space.aMember(1));
        String portrait = ada.keyOf(null, "me.png", SamplePictures.png(40, 40));
        String unused = ada.keyOf(space.id(), "a.png", SamplePictures.png(40, 40));
        String used = ada.keyOf(space.id(), "ada.png", SamplePictures.png(40, 40));
        proposals.files().add(used.substring(0, 32));

        events.accountClosed(ada.userId());

        await().atMost(LIMIT)
                .untilAsserted(() -> {
                    given().get("/images/" + portrait).then().statusCode(404);
                    given().get("/images/" + unused).then().statusCode(404);
                });
        given().get("/images/" + used).then().statusCode(200);
        assertThat(data(ada.userId()).getList("files")).isEmpty();
    }

    @Test
    void aFileThatAnotherMemberHasJustSentTooOutlastsTheAccount() {
        FakeSpace space = users.aSpace();
        Uploader ada = new Uploader(space.aMember(1));
        byte[] picture = SamplePictures.png(40, 40);
        String shared = ada.keyOf(space.id(), "a.png", picture);
        String unused = ada.keyOf(space.id(), "b.png", SamplePictures.png(40, 40));
        new Uploader(space.aMember(1)).sends(space.id(), "c.png", picture).statusCode(200);

        events.accountClosed(ada.userId());

        await().atMost(LIMIT)
                .untilAsserted(() -> given().get("/images/" + unused).then().statusCode(404));
        given().get("/images/" + shared).then().statusCode(200);
    }

    private JsonPath data(UUID personId) {
        return given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .get("/internal/v1/people/{id}/data", personId)
                .then()
                .statusCode(200)
                .extract()
                .jsonPath();
    }
}
