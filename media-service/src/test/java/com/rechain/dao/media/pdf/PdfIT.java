package com.rechain.dao.media.pdf;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import com.rechain.dao.media.support.SamplePictures;
import com.rechain.dao.media.support.Uploader;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** People who are signed in get a PDF of what they send, within the limits. */
@QuarkusTest
class PdfIT {
    private static final Map<String, ?> PARAGRAPH = Map.of("type", "PARAGRAPH", "text", "Accepted");

    FakeUserService users;

    @Test
    void onlyMembersGetThePicturesOfAPrivateSpace() {
        FakeSpace space = users.aSpace("PRIVATE");
        Uploader member = new Uploader(space.aMember(1));
        String key = member.keyOf(space.id(), "a.png", SamplePictures.png(500, 300));
        List<?> blocks = List.of(Map.of("type", "PICTURE", "text", "The plan", "picture", key));

        send(member.request(), blocks).statusCode(200).body(containsString("/DCTDecode"));
        send(person(), blocks).statusCode(200).body(not(containsString("/DCTDecode")));
    }

    @Test
    void aDocumentIsTypeset() {
        send(person(), List.of(PARAGRAPH))
                .statusCode(200)
                .contentType("application/pdf")
                .body(startsWith("%PDF-"));
    }

    @Test
    void aDocumentIsSavedForAWordProcessor() {
        person().contentType("application/json")
                .body(
                        Map.of(
                                "title",
                                "Minutes",
                                "language",
                                "en",
                                "format",
                                "DOCX",
                                "blocks",
                                List.of(PARAGRAPH)))
                .post("/api/v1/pdfs")
                .then()
                .statusCode(200)
                .contentType(containsString("wordprocessingml.document"))
                .header("Content-Disposition", containsString("document.docx"))
                .body(containsString("word/document.xml"));
    }

    @Test
    void guestsAreRefused() {
        send(given(), List.of(PARAGRAPH)).statusCode(401);
    }

    @Test
    void aDocumentAboveTheLimitsIsRefused() {
        send(person(), Collections.nCopies(DocumentGenerator.MAX_TEXTS + 1, PARAGRAPH))
                .statusCode(413)
                .body("detail", containsString("8000 blocks and cells"));
    }

    @Test
    void aQrCodeNeedsAnAddress() {
        send(person(), List.of(Map.of("type", "QR_CODE", "rows", List.of(List.of("")))))
                .statusCode(400)
                .body("detail", containsString("QR code"));
    }

    private static RequestSpecification person() {
        return new Uploader(UUID.randomUUID()).request();
    }

    private static ValidatableResponse send(RequestSpecification caller, List<?> blocks) {
        return caller.contentType("application/json")
                .body(Map.of("title", "Minutes", "language", "en", "blocks", blocks))
                .post("/api/v1/pdfs")
                .then();
    }
}
