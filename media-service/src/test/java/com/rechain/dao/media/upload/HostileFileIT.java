package com.rechain.dao.media.upload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.media.support.SampleDocuments;
import com.rechain.dao.media.support.SamplePictures;
import com.rechain.dao.media.support.Uploader;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.HttpStub;
import com.rechain.dao.test.security.TestTokens;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Files that are not what they say, or more than they seem. Each is refused with a reason, and the
 * service goes on.
 */
@QuarkusTest
class HostileFileIT {
    FakeUserService users;

    private FakeSpace space;
    private Uploader member;

    @BeforeEach
    void aSpace() {
        space = users.aSpace();
        member = new Uploader(space.aMember(1));
    }

    @Test
    void otherTypesAreRefusedWhateverTheirName() {
        refuses("page.pdf", "<!doctype html><script>".getBytes(UTF_8), 415, "file-unsupported");
        refuses("dance.gif", "GIF89a".getBytes(UTF_8), 415, "file-unsupported");
        refuses("empty.png", new byte[0], 415, "file-unsupported");
    }

    @Test
    void aDrawingIsRefusedAndWhatItRefersToIsNotFetched() {
        AtomicInteger fetched = new AtomicInteger();
        try (HttpStub server =
                HttpStub.start(exchange -> {
                    fetched.incrementAndGet();
                    HttpStub.answer(exchange, 200, "image/png", "");
                })) {
            byte[] drawing =
                    "<svg xmlns='http://www.w3.org/2000/svg'><image href='%s/a.png'/></svg>"
                            .formatted(server.url())
                            .getBytes(UTF_8);

            refuses("logo.svg", drawing, 415, "file-unsupported");
            refuses("logo.png", drawing, 415, "file-unsupported");
        }

        assertThat(fetched).hasValue(0);
    }

    @Test
    void aDocumentThatCannotBeTakenIsRefusedWithTheCause() {
        byte[] macros = SampleDocuments.office(SampleDocuments.WORD, "word/vbaProject.bin");
        byte[] encrypted = SampleDocuments.compound(new byte[0], "EncryptedPackage");

        refuses("a.docx", macros, 422, "file-with-macros");
        refuses("a.docx", encrypted, 422, "file-encrypted");
        refuses("a.odt", SampleDocuments.unpackingTo(201), 422, "document-too-large");
    }

    @Test
    void aNameMustNotPromiseAnotherType() {
        refuses("invoice.exe", SamplePictures.pdf(), 422, "file-disguised");
        refuses("page.html", SamplePictures.png(5, 5), 422, "file-disguised");
    }

    @Test
    void aPictureWithAnArchiveBehindItIsRefused() {
        byte[] picture = SamplePictures.jpeg(20, 20);
        byte[] end = new byte[22];
        System.arraycopy(new byte[] {'P', 'K', 5, 6}, 0, end, 0, 4);
        byte[] both = Arrays.copyOf(picture, picture.length + end.length);
        System.arraycopy(end, 0, both, picture.length, end.length);

        refuses("photo.jpeg", both, 422, "file-disguised");
    }

    @Test
    void tooManyPixelsAreRefusedByTheHeader() {
        refuses("bomb.png", SamplePictures.bomb(50_000, 50_000), 422, "picture-too-large");
    }

    @Test
    void aPictureThatBreaksOffIsRefused() {
        byte[] whole = SamplePictures.png(300, 300);

        refuses("half.png", Arrays.copyOf(whole, whole.length / 2), 422, "file-damaged");
    }

    @Test
    void aFileHasALimit() {
        refuses("large.pdf", new byte[10 * 1024 * 1024 + 1], 413, "payload-too-large");
    }

    @Test
    void aStreamWithoutAnEndIsCutOff() throws IOException {
        URI address = URI.create(RestAssured.baseURI + ":" + RestAssured.port);
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            socket.setSoTimeout(60_000);
            OutputStream out = socket.getOutputStream();
            out.write(
                    ("POST /api/v1/uploads?name=a.png HTTP/1.1\r\nHost: test\r\nAuthorization: Bearer "
                                    + TestTokens.of(member.userId())
                                    + "\r\nTransfer-Encoding: chunked\r\n\r\n")
                            .getBytes(UTF_8));
            byte[] chunk = ("10000\r\n" + "x".repeat(65_536) + "\r\n").getBytes(UTF_8);
            int sent = 0;
            // More than the limit, and the end never comes.
            while (sent < 200) {
                try {
                    out.write(chunk);
                } catch (SocketException _) {
                    break;
                }
                sent++;
            }

            assertThat(answer(socket))
                    .satisfiesAnyOf(
                            answer -> assertThat(answer).startsWith("HTTP/1.1 413"),
                            answer -> assertThat(answer).isEmpty());
        }

        member.sends(space.id(), "a.png", SamplePictures.png(5, 5)).statusCode(201);
    }

    /** The beginning of the answer; empty if the connection was cut before it could be read. */
    private static String answer(Socket socket) throws IOException {
        try {
            return new String(socket.getInputStream().readNBytes(12), UTF_8);
        } catch (SocketException _) {
            return "";
        }
    }

    private void refuses(String name, byte[] file, int status, String code) {
        member.sends(space.id(), name, file).statusCode(status).body("code", equalTo(code));
        member.sends(space.id(), "good.png", SamplePictures.png(5, 5)).statusCode(201);
    }
}
