package com.rechain.dao.media.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.media.storage.store.UploadParts;
import com.rechain.dao.media.support.Parts;
import com.rechain.dao.media.support.SamplePictures;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An upload goes on where the network was lost. */
@QuarkusTest
class PartialUploadIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    FakeUserService users;
    @Inject PartialUploads uploads;
    @Inject UploadParts stored;

    private final byte[] picture = SamplePictures.png(700, 500);
    private FakeSpace space;
    private Parts parts;

    @BeforeEach
    void aSpace() {
        space = users.aSpace();
        parts = new Parts(space.aMember(1));
    }

    @Test
    void partsBecomeAFile() {
        int half = picture.length / 2;
        String place = begin(Arrays.copyOf(picture, half));

        HttpResponse<String> stored = parts.append(place, half, true, rest(half));

        assertThat(stored.statusCode()).isEqualTo(201);
        String key = JsonPath.from(stored.body()).getString("key");
        assertThat(key).contains("-700x500-");
        assertThat(JsonPath.from(parts.send("GET", place, Map.of(), null).body()).getString("key"))
                .isEqualTo(key);
        assertThat(parts.append(place, picture.length, true, new byte[0]).statusCode())
                .isEqualTo(200);
    }

    @Test
    void theServerSaysWhereToContinue() {
        String place = begin(new byte[0]);
        assertThat(parts.offset(place)).isEqualTo("0");
        assertThat(parts.append(place, 0, false, Arrays.copyOf(picture, 100)).statusCode())
                .isEqualTo(204);

        HttpResponse<String> repeated = parts.append(place, 0, false, Arrays.copyOf(picture, 100));

        assertThat(repeated.statusCode()).isEqualTo(409);
        assertThat(repeated.body()).contains("state-conflict");
        assertThat(repeated.headers().firstValue("Upload-Offset")).contains("100");
        assertThat(parts.offset(place)).isEqualTo("100");
        assertThat(parts.send("GET", place, Map.of(), null).statusCode()).isEqualTo(409);
    }

    @Test
    void aPartCanBeginWithAnyBytes() {
        String place = begin(new byte[0]);
        byte[] likeGzip = {0x1f, (byte) 0x8b, 0};

        assertThat(parts.append(place, 0, false, likeGzip).statusCode()).isEqualTo(204);
        assertThat(parts.offset(place)).isEqualTo("3");
    }

    /** Its connection was lost, and the person has continued on another one. */
    @Test
    void aPartThatArrivesAfterTheEndIsDeleted() {
        String place = begin(new byte[0]);
        UUID id = UUID.fromString(place.substring(place.lastIndexOf('/') + 1));
        PartialUpload begun = uploads.find(id, parts.userId()).orElseThrow();
        assertThat(parts.append(place, 0, true, picture).statusCode()).isEqualTo(201);
        await().atMost(LIMIT).until(() -> stored.length(id) == 0);

        uploads.append(begun, 0, new ByteArrayInputStream(picture));

        await().atMost(LIMIT).until(() -> stored.length(id) == 0);
    }

    @Test
    void anUploadBelongsToOnePerson() {
        String place = begin(new byte[0]);
        Parts other = new Parts(space.aMember(1));

        assertThat(other.send("HEAD", place, Map.of(), null).statusCode()).isEqualTo(404);
        assertThat(other.send("GET", place, Map.of(), null).statusCode()).isEqualTo(404);
        assertThat(other.append(place, 0, true, picture).statusCode()).isEqualTo(404);
    }

    @Test
    void whoBeginsManyUploadsLosesTheOldest() {
        String oldest = begin(new byte[0]);
        String second = begin(new byte[0]);
        for (int i = 0; i < PartialUploads.MAX_OPEN - 1; i++) {
            begin(new byte[0]);
        }

        assertThat(parts.send("HEAD", oldest, Map.of(), null).statusCode()).isEqualTo(404);
        assertThat(parts.offset(second)).isEqualTo("0");
    }

    @Test
    void aFileCannotBeLongerThanItSaid() {
        String place = begin(new byte[0]);

        assertThat(
                        parts.append(place, 0, true, Arrays.copyOf(picture, picture.length + 1))
                                .statusCode())
                .isEqualTo(400);
    }

    @Test
    void anUploadHasALimitBeforeItBegins() {
        assertThat(begin(new byte[0], Integer.toString(11 * 1024 * 1024)).statusCode())
                .isEqualTo(413);
        assertThat(begin(new byte[0], "0").statusCode()).isEqualTo(400);
    }

    private String begin(byte[] first) {
        HttpResponse<String> begun = begin(first, Integer.toString(picture.length));
        assertThat(begun.statusCode()).isEqualTo(201);
        assertThat(begun.headers().firstValue("Upload-Offset"))
                .contains(Integer.toString(first.length));
        return begun.headers().firstValue("Location").orElseThrow();
    }

    private HttpResponse<String> begin(byte[] first, String length) {
        return parts.send(
                "POST",
                "/api/v1/uploads?name=a.png&spaceId=" + space.id(),
                Map.of("Upload-Complete", "?0", "Upload-Length", length),
                first);
    }

    private byte[] rest(int from) {
        return Arrays.copyOfRange(picture, from, picture.length);
    }
}
