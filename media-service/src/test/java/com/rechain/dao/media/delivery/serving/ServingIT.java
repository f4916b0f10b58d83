package com.rechain.dao.media.delivery.serving;

import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import com.rechain.dao.media.support.Events;
import com.rechain.dao.media.support.SampleDocuments;
import com.rechain.dao.media.support.SamplePictures;
import com.rechain.dao.media.support.Uploader;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Browsers get pictures in the size and format that fit, and files of private spaces only when
 * signed.
 */
@QuarkusTest
class ServingIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    FakeUserService users;

    private final Events events = new Events();

    @Test
    void aPictureComesInTheFormatThatTheReaderAccepts() {
        FakeSpace space = users.aSpace();
        String key =
                new Uploader(space.aMember(1))
                        .keyOf(space.id(), "a.png", SamplePictures.png(1000, 500));

        given().header("Accept", "image/webp,*/*")
                .get("/images/" + key)
                .then()
                .statusCode(200)
                .contentType("image/webp")
                .header("Vary", equalTo("Accept"))
                .header(
                        "Cache-Control",
                        equalTo("public, max-age=31536000, s-maxage=86400, immutable"))
                .header("X-Content-Type-Options", equalTo("nosniff"))
                .header("Content-Security-Policy", equalTo("default-src 'none'; sandbox"));
        given().header("Accept", "*/*").get("/images/" + key).then().contentType("image/jpeg");
        Response small = given().get("/images/" + key + "-400.jpeg");
        small.then().statusCode(200).contentType("image/jpeg").header("Vary", nullValue());
        given().header("If-None-Match", small.header("ETag"))
                .get("/images/" + key + "-400.jpeg")
                .then()
                .statusCode(304);
        given().get("/images/" + key + "-500.jpeg").then().statusCode(404);
        given().get("/images/" + key + ".avif").then().statusCode(404);
        given().get("/files/" + key).then().statusCode(404);
    }

    @Test
    void officeFilesAndTextsAreDownloadsOfTheirType() {
        FakeSpace space = users.aSpace();
        Uploader member = new Uploader(space.aMember(1));
        byte[] word = SampleDocuments.office(SampleDocuments.WORD);
        byte[] page = "<script>x()</script>".getBytes(UTF_8);
        String minutes = member.keyOf(space.id(), "minutes", word);
        String text = member.keyOf(space.id(), "page.shtml", page);

        member.sends(space.id(), "minutes", word)
                .statusCode(200)
                .body("contentType", equalTo(SampleDocuments.WORD));
        assertDownload(minutes, SampleDocuments.WORD, "minutes.docx", word);
        assertDownload(text, "text/plain", "page.shtml.txt", page);
    }

    private static void assertDownload(String key, String type, String name, byte[] content) {
        Response answer = given().get("/files/" + key);
        answer.then()
                .statusCode(200)
                .contentType(startsWith(type))
                .header("Content-Disposition", equalTo("attachment; filename*=UTF-8''" + name))
                .header("X-Content-Type-Options", equalTo("nosniff"));
        assertThat(answer.asByteArray()).isEqualTo(content);
    }

    @Test
    void aDocumentIsADownload() {
        FakeSpace space = users.aSpace();
        byte[] document = SamplePictures.pdf();
        String key = new Uploader(space.aMember(1)).keyOf(space.id(), "Plan Ü.pdf", document);

        byte[] content =
                given().get("/files/" + key)
                        .then()
                        .statusCode(200)
                        .contentType("application/pdf")
                        .header(
                                "Content-Disposition",
                                equalTo("attachment; filename*=UTF-8''Plan%20%C3%9C.pdf"))
                        .extract()
                        .asByteArray();

        assertThat(content).isEqualTo(document);
        given().get("/images/" + key).then().statusCode(404);
    }

    @Test
    void filesOfPrivateSpacesNeedASignatureThatOnlyMembersGet() {
        FakeSpace space = users.aSpace("PRIVATE");
        Uploader member = new Uploader(space.aMember(1));
        String picture = member.keyOf(space.id(), "a.png", SamplePictures.png(50, 50));
        String document = member.keyOf(space.id(), "a.pdf", SamplePictures.pdf());

        JsonPath signed = member.addresses(picture, document, "unknown");

        assertThat(signed.getList("addresses.key")).containsExactly(picture, document);
        for (String key : List.of(picture, document)) {
            String query =
                    signed.getString("addresses.find { it.key == '%s' }.query".formatted(key));
            given().get("/images/" + key).then().statusCode(404);
            given().get("/files/" + key).then().statusCode(404);
            given().urlEncodingEnabled(false)
                    .get("/files/" + key + "?" + query)
                    .then()
                    .statusCode(200)
                    .header("Cache-Control", startsWith("private, max-age="));
            given().urlEncodingEnabled(false)
                    .get("/files/" + key + "?" + query + "x")
                    .then()
                    .statusCode(404);
        }
        assertThat(new Uploader(UUID.randomUUID()).addresses(picture).getList("addresses"))
                .isEmpty();
        space.remove(member.userId());
        assertThat(member.addresses(picture).getList("addresses")).isEmpty();
    }

    @Test
    void filesOfOpenSpacesAndPeopleNeedNoSignature() {
        FakeSpace space = users.aSpace("UNLISTED");
        Uploader member = new Uploader(space.aMember(1));
        String picture = member.keyOf(space.id(), "a.png", SamplePictures.png(50, 50));
        String portrait = member.keyOf(null, "a.png", SamplePictures.png(50, 50));

        JsonPath addresses = new Uploader(UUID.randomUUID()).addresses(picture, portrait);

        assertThat(addresses.getList("addresses.path"))
                .containsExactly("/images/" + picture, "/images/" + portrait);
        assertThat(addresses.getList("addresses.query")).containsOnlyNulls();
    }

    @Test
    void filesNeedASignatureWhenTheirSpaceBecomesPrivate() {
        FakeSpace space = users.aSpace();
        String key =
                new Uploader(space.aMember(1))
                        .keyOf(space.id(), "a.png", SamplePictures.png(50, 50));
        given().get("/images/" + key).then().statusCode(200);

        events.settingsChanged(space.id(), "PRIVATE");

        await().atMost(LIMIT)
                .untilAsserted(() -> given().get("/images/" + key).then().statusCode(404));
    }

    @Test
    void anUploadDuringTheChangeDoesNotKeepASpaceOpen() {
        Instant begun = Instant.now().truncatedTo(ChronoUnit.MICROS);
        FakeSpace space = users.aSpace();
        String key =
                new Uploader(space.aMember(1))
                        .keyOf(space.id(), "a.png", SamplePictures.png(50, 50));

        // user-service notes the time when it begins, and the upload has asked before it ended.
        events.settingsChanged(space.id(), "PRIVATE", begun);

        await().atMost(LIMIT)
                .untilAsserted(() -> given().get("/images/" + key).then().statusCode(404));
    }
}
