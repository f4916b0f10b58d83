package com.rechain.dao.media.upload;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import com.rechain.dao.media.support.SamplePictures;
import com.rechain.dao.media.support.Uploader;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Members upload pictures and documents, and everyone gets what is allowed. */
@QuarkusTest
class UploadIT {
    FakeUserService users;

    private FakeSpace space;
    private Uploader member;

    @BeforeEach
    void aSpace() {
        space = users.aSpace();
        member = new Uploader(space.aMember(1));
    }

    @Test
    void aPictureIsStoredUnderAKeyThatTellsItsSize() {
        member.sends(space.id(), "C:\\Photos\\harbour.png", SamplePictures.png(900, 600))
                .statusCode(201)
                .body("key", matchesPattern("[a-z2-7]{32}-900x600-[0-9a-f]{6}"))
                .body("kind", equalTo("PICTURE"))
                .body("name", equalTo("harbour.png"))
                .body("contentType", equalTo("image/png"))
                .body("width", equalTo(900))
                .body("height", equalTo(600))
                .body("address", startsWith("/images/"));
    }

    @Test
    void theSameFileInTheSameSpaceIsTheSameKey() {
        byte[] picture = SamplePictures.png(50, 40);
        String key = member.keyOf(space.id(), "a.png", picture);
        FakeSpace other = users.aSpace();
        other.add(member.userId(), "MEMBER", BigInteger.ONE);

        member.sends(space.id(), "b.png", picture).statusCode(200).body("key", equalTo(key));
        member.sends(other.id(), "a.png", picture).statusCode(201).body("key", not(equalTo(key)));
        member.sends(null, "a.png", picture).statusCode(201).body("key", not(equalTo(key)));
    }

    @Test
    void aDocumentHasNoSize() {
        member.sends(space.id(), "plan.pdf", SamplePictures.pdf())
                .statusCode(201)
                .body("key", matchesPattern("[a-z2-7]{32}"))
                .body("kind", equalTo("DOCUMENT"))
                .body("width", nullValue())
                .body("colour", nullValue())
                .body("address", startsWith("/files/"));
    }

    @Test
    void aProfileHasPicturesOnly() {
        member.sends(null, "plan.pdf", SamplePictures.pdf())
                .statusCode(415)
                .body("code", equalTo("file-unsupported"));
    }

    @Test
    void onlyMembersAddFilesToASpace() {
        Uploader stranger = new Uploader(UUID.randomUUID());
        byte[] picture = SamplePictures.png(5, 5);
        UUID hidden = users.aSpace("PRIVATE").id();

        stranger.sends(space.id(), "a.png", picture).statusCode(403);
        stranger.sends(hidden, "a.png", picture).statusCode(404);
        given().contentType(ContentType.BINARY)
                .body(picture)
                .post(Uploader.PATH)
                .then()
                .statusCode(401);
        users.startOutage();
        try {
            member.sends(space.id(), "a.png", picture)
                    .statusCode(503)
                    .body("code", equalTo("membership-unknown"));
        } finally {
            users.clearFaults();
        }
    }

    @Test
    void aClosedSpaceGetsNoFiles() {
        space.close("For a test");

        member.sends(space.id(), "a.png", SamplePictures.png(5, 5))
                .statusCode(409)
                .body("code", equalTo("space-closed"));
    }

    @Test
    void aPersonCanUploadOnlySoMuchOnOneDay() {
        // The limit of the test is 20 MB.
        for (int i = 0; i < 2; i++) {
            member.sends(space.id(), "large.pdf", pdf(9_500_000)).statusCode(201);
        }

        member.sends(space.id(), "large.pdf", pdf(9_500_000))
                .statusCode(403)
                .body("code", equalTo("upload-quota-reached"))
                .body("detail", containsString("20 MB"));
    }

    @Test
    void theFilesOfASpaceHaveALimitTogether() {
        // The limit of the test is 30 MB.
        for (int i = 0; i < 3; i++) {
            new Uploader(space.aMember(1))
                    .sends(space.id(), "large.pdf", pdf(9_500_000))
                    .statusCode(201);
        }

        member.sends(space.id(), "large.pdf", pdf(9_500_000))
                .statusCode(403)
                .body("detail", containsString("30 MB"));
        member.sends(space.id(), "small.pdf", SamplePictures.pdf()).statusCode(201);
    }

    /** A document that is followed by blanks. */
    private static byte[] pdf(int length) {
        byte[] small = SamplePictures.pdf();
        byte[] large = new byte[length];
        Arrays.fill(large, (byte) ' ');
        int head = 9;
        System.arraycopy(small, 0, large, 0, head);
        System.arraycopy(small, head, large, length - small.length + head, small.length - head);
        return large;
    }
}
