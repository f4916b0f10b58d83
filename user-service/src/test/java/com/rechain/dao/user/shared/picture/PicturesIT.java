package com.rechain.dao.user.shared.picture;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.SampleFileKeys;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** People and spaces have pictures, and media-service learns which ones are in use. */
@QuarkusTest
class PicturesIT {
    private static final String ME = "/api/v1/users/me";
    private static final String SPACE = "/api/v1/spaces/{id}";

    BackingServices backing;

    private final FileKey picture = SampleFileKeys.picture();
    private final FileKey other = SampleFileKeys.picture();

    @Test
    void everyoneSeesThePictureOfAPerson() {
        Person ada = Person.create();
        UUID space = ada.founds("PUBLIC");

        changes(ada, Map.of("avatar", picture.toString()))
                .statusCode(200)
                .body("avatar", equalTo(picture.toString()));

        fresh().get("/api/v1/users/{id}", ada.id())
                .then()
                .body("avatar", equalTo(picture.toString()));
        fresh().get("/api/v1/spaces/{id}/members", space)
                .then()
                .body("items.avatar", contains(picture.toString()));
        String event =
                new KafkaProbe(backing).await("user-events", "user.updated.v1", ada.id()).value();
        EventContract.assertKept("user.updated.v1", event);
        assertThat(event).contains(picture.toString());
        used(picture, other).body("used", contains(picture.hash()));
    }

    @Test
    void aPictureStaysUntilItIsReplacedOrRemoved() {
        Person ada = Person.create();
        changes(ada, Map.of("avatar", picture.toString())).statusCode(200);

        changes(ada, Map.of("displayName", "Countess")).body("avatar", equalTo(picture.toString()));
        changes(ada, Map.of("avatar", other.toString())).body("avatar", equalTo(other.toString()));
        used(picture, other).body("used", contains(other.hash()));

        changes(ada, Collections.singletonMap("avatar", null)).body("avatar", nullValue());
        used(picture, other).body("used.size()", equalTo(0));
    }

    @Test
    void onlyKeysOfPicturesAreAccepted() {
        Person ada = Person.create();

        for (Object wrong :
                List.of(SampleFileKeys.document().toString(), "https://example.org/ada.jpeg", 7)) {
            changes(ada, Map.of("avatar", wrong))
                    .statusCode(400)
                    .body("code", equalTo("malformed-request"))
                    .body("errors.field", hasItems("avatar"));
        }
    }

    @Test
    void thePictureGoesWithTheAccount() {
        Person ada = Person.create();
        changes(ada, Map.of("avatar", picture.toString())).statusCode(200);

        ada.asks().delete(ME).then().statusCode(204);

        fresh().get("/api/v1/users/{id}", ada.id()).then().body("avatar", nullValue());
        used(picture).body("used.size()", equalTo(0));
    }

    @Test
    void aSpaceHasALogoAndACover() {
        Person ada = Person.create();
        UUID space = ada.founds("PUBLIC");

        decorates(ada, space, Map.of("logo", picture.toString())).statusCode(200);
        decorates(ada, space, Map.of("cover", other.toString()))
                .body("logo", equalTo(picture.toString()))
                .body("cover", equalTo(other.toString()));

        fresh().get(SPACE, space).then().body("logo", equalTo(picture.toString()));
        internal()
                .space(space)
                .then()
                .body("logo", equalTo(picture.toString()))
                .body("cover", equalTo(other.toString()));
        used(picture, other).body("used", containsInAnyOrder(picture.hash(), other.hash()));
        String event =
                new KafkaProbe(backing)
                        .await("user-events", "space.settings-changed.v1", space)
                        .value();
        EventContract.assertKept("space.settings-changed.v1", event);
        assertThat(event).contains(picture.toString());

        decorates(ada, space, Collections.singletonMap("logo", null))
                .body("logo", nullValue())
                .body("cover", equalTo(other.toString()));
        used(picture, other).body("used", contains(other.hash()));
    }

    @Test
    void atMost500FilesCanBeAskedAbout() {
        InternalApi api = internal();

        api.usedFiles(List.of()).then().statusCode(200).body("used.size()", equalTo(0));
        api.usedFiles(Collections.nCopies(500, picture.hash())).then().statusCode(200);
        api.usedFiles(Collections.nCopies(501, picture.hash())).then().statusCode(400);
        api.usedFiles(List.of(picture.toString())).then().statusCode(400);
        new InternalApi("wrong").usedFiles(List.of()).then().statusCode(404);
    }

    private static ValidatableResponse changes(Person person, Map<String, ?> change) {
        return person.sends(change).header("If-Match", "*").patch(ME).then();
    }

    private static ValidatableResponse decorates(Person person, UUID space, Map<String, ?> change) {
        return person.sends(change).header("If-Match", "*").patch(SPACE, space).then();
    }

    private ValidatableResponse used(FileKey... files) {
        return internal()
                .usedFiles(List.of(files).stream().map(FileKey::hash).toList())
                .then()
                .statusCode(200);
    }

    private InternalApi internal() {
        return new InternalApi();
    }
}
