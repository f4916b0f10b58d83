package com.rechain.dao.media.processing.format;

import static com.rechain.dao.media.processing.picture.TestPictures.ascii;
import static com.rechain.dao.media.processing.picture.TestPictures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.rechain.dao.media.processing.format.FileVerdict.Accepted;
import com.rechain.dao.media.processing.format.FileVerdict.Refused;
import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import com.rechain.dao.media.processing.picture.TestPictures;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which files are accepted, with a collection of hostile ones. */
class FileCheckTest {
    private static final byte[] JPEG = TestPictures.jpeg(64, 48);
    private static final byte[] PNG = TestPictures.png(64, 48);
    private static final byte[] WEBP = TestPictures.webp(64, 48);
    private static final byte[] PDF = TestPdfs.with("(hello)");

    @TempDir Path folder;

    static Stream<Arguments> accepted() {
        return Stream.of(
                arguments("a JPEG", FileType.JPEG, JPEG),
                arguments(
                        "a progressive JPEG", FileType.JPEG, TestPictures.progressiveJpeg(64, 48)),
                arguments("a JPEG for printers", FileType.JPEG, TestPictures.resource("ycck.jpg")),
                arguments(
                        "a JPEG with a short film behind it",
                        FileType.JPEG,
                        join(JPEG, ascii("\0\0\0\u0018ftypmp42 and so on"))),
                arguments("a PNG", FileType.PNG, PNG),
                arguments("a WebP", FileType.WEBP, WEBP),
                arguments("a PDF", FileType.PDF, PDF),
                arguments(
                        "a PDF with packed objects",
                        FileType.PDF,
                        TestPdfs.withPacked(
                                "/Filter /FlateDecode",
                                TestPdfs.deflated(ascii("5 0 << /Type /Font >>")))),
                arguments(
                        "a PDF that mentions a program",
                        FileType.PDF,
                        TestPdfs.with("(JavaScript and Launch are only words here)")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void accepted(String name, FileType type, byte[] content) throws IOException {
        assertThat(check(content, "")).isEqualTo(new Accepted(type, "file." + type.extension()));
    }

    static Stream<Arguments> unsupported() {
        return Stream.of(
                arguments("nothing", new byte[0]),
                arguments("one byte", new byte[1]),
                arguments("a GIF", ascii("GIF89a\1\0\1\0\0\0\0;")),
                arguments(
                        "an SVG", ascii("<svg xmlns='http://www.w3.org/2000/svg' onload='x()'/>")),
                arguments("an SVG with a prologue", ascii("<?xml version='1.0'?><svg/>")),
                arguments("a page", ascii("<!DOCTYPE html><script>x()</script>")),
                arguments("a BMP", ascii("BM\0\0\0\0\0\0\0\0")),
                arguments("a TIFF", ascii("II*\0\b\0\0\0")),
                arguments("a HEIC", ascii("\0\0\0\u0018ftypheic\0\0\0\0")),
                arguments("an archive", zip()),
                arguments("a program", ascii("MZ\u0090\0\3\0\0\0")),
                arguments("a script", ascii("#!/bin/sh\nexit")),
                arguments("a film in the container of WebP", ascii("RIFF\0\0\0\0AVI LIST\0\0\0\0")),
                arguments("a PDF that begins too late", join(new byte[1024], PDF)),
                arguments("an animated WebP", animatedWebp()),
                arguments("a JPEG with arithmetic coding", withFrame(1, 0xc9)),
                arguments("a lossless JPEG", withFrame(1, 0xc3)),
                arguments("a JPEG with 12 bits", withFrame(4, 12)),
                arguments("a JPEG that tells its height later", TestPictures.jpegThatClaims(9, 0)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void unsupported(String name, byte[] content) throws IOException {
        assertThat(check(content, "photo.jpg")).isEqualTo(new Refused(Flaw.NOT_SUPPORTED));
    }

    static Stream<Arguments> damaged() {
        return Stream.of(
                arguments("half a JPEG", half(JPEG)),
                arguments("half a PNG", half(PNG)),
                arguments("half a WebP", half(WEBP)),
                arguments("half a PDF", half(PDF)),
                arguments("the first bytes of a JPEG", Arrays.copyOf(JPEG, 4)),
                arguments("the first bytes of a PNG", Arrays.copyOf(PNG, 8)),
                arguments("the first bytes of a WebP", Arrays.copyOf(WEBP, 15)),
                arguments("a JPEG that never ends", endless(JPEG, (byte) 0xff)),
                arguments("a JPEG whose pixels never end", endless(half(JPEG), (byte) 0)),
                arguments("a JPEG without pixels", new byte[] {-1, -40, -1, -39}),
                arguments("a JPEG without width", TestPictures.jpegThatClaims(0, 9)),
                arguments("a JPEG with two sizes", withTwoFrames()),
                arguments("a PNG without width", TestPictures.pngThatClaims(0, 9)),
                arguments("a PNG without end", Arrays.copyOf(PNG, PNG.length - 12)),
                arguments(
                        "a PDF with a bomb",
                        TestPdfs.withPacked(
                                "/Filter /FlateDecode", TestPdfs.deflated(new byte[70 << 20]))),
                arguments(
                        "a PDF with broken objects",
                        TestPdfs.withPacked("/Filter /FlateDecode", ascii("broken"))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void damaged(String name, byte[] content) throws IOException {
        assertThat(check(content, "")).isEqualTo(new Refused(Flaw.DAMAGED));
    }

    static Stream<Arguments> tooManyPixels() {
        return Stream.of(
                arguments("50,000 x 50,000", TestPictures.pngThatClaims(50_000, 50_000)),
                arguments("more than an int", TestPictures.pngThatClaims(-1, -1)),
                arguments("one more than allowed", TestPictures.pngThatClaims(8_001, 5_000)),
                arguments("a long line", TestPictures.pngThatClaims(65_536, 1)),
                arguments("the largest JPEG", TestPictures.jpegThatClaims(65_535, 65_535)),
                arguments("the largest WebP", webpThatClaims16383()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void tooManyPixels(String name, byte[] content) throws IOException {
        assertThat(check(content, "")).isEqualTo(new Refused(Flaw.TOO_MANY_PIXELS));
    }

    @Test
    void fortyMillionPixelsAreAccepted() throws IOException {
        FileVerdict verdict = check(TestPictures.pngThatClaims(8_000, 5_000), "");

        assertThat(verdict).isInstanceOf(Accepted.class);
    }

    static Stream<Arguments> disguised() {
        return Stream.of(
                arguments("a JPEG and an archive", join(JPEG, zip())),
                arguments("a PNG and an archive", join(PNG, zip())),
                arguments("a WebP and an archive", join(WEBP, zip())),
                arguments("a PDF and an archive", join(PDF, zip())),
                arguments("a JPEG and a PDF", TestPictures.withSegment(0xfe, PDF, JPEG)),
                arguments(
                        "a JPEG and a program for servers",
                        TestPictures.withSegment(0xfe, ascii("<?php system('id');"), JPEG)),
                arguments("a PNG and a page", join(PNG, ascii("<SCRIPT>x()</SCRIPT>"))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void disguised(String name, byte[] content) throws IOException {
        assertThat(check(content, "")).isEqualTo(new Refused(Flaw.DISGUISED));
    }

    static Stream<Arguments> active() {
        byte[] script = ascii("5 0 << /S /JavaScript /JS (x) >>");
        return Stream.of(
                arguments("a script", TestPdfs.with("<< /S /JavaScript /JS (x) >>")),
                arguments("a disguised script", TestPdfs.with("<< /S /J#61v#61Script >>")),
                arguments("a program", TestPdfs.with("<</S/Launch/F(cmd.exe)>>")),
                arguments(
                        "a packed script",
                        TestPdfs.withPacked("/Filter /FlateDecode", TestPdfs.deflated(script))),
                arguments("a script that is packed in no way", TestPdfs.withPacked("", script)),
                arguments(
                        "objects that are packed in two ways",
                        TestPdfs.withPacked(
                                "/Filter [/ASCIIHexDecode /FlateDecode]", ascii("789c"))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void active(String name, byte[] content) throws IOException {
        assertThat(check(content, "")).isEqualTo(new Refused(Flaw.ACTIVE_CONTENT));
    }

    /** Compares processor time, so that it does not matter how busy the machine is. */
    @ParameterizedTest
    @ValueSource(strings = {"/ObjStm stream ", "/ObjStm "})
    void aPdfCannotTakeLongByNamingPackedObjectsAgainAndAgain(String text) throws IOException {
        int length = 8 << 20;
        byte[] plain = TestPdfs.with("x".repeat(length));
        byte[] hostile = TestPdfs.with(text.repeat(length / text.length()));
        nanosToCheck(plain);

        assertThat(nanosToCheck(hostile)).isLessThan(40 * nanosToCheck(plain));
    }

    private long nanosToCheck(byte[] content) throws IOException {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long begin = threads.getCurrentThreadCpuTime();
        assertThat(check(content, "")).isInstanceOf(Accepted.class);
        return threads.getCurrentThreadCpuTime() - begin;
    }

    @ParameterizedTest
    @CsvSource({
        "photo.jpg, photo.jpg",
        "Photo.JPEG, Photo.jpg",
        "photo.png, photo.jpg",
        "IMG_1.HEIC, IMG_1.jpg",
        "photo.pjpeg, photo.jpg",
        "photo.mpo, photo.jpg",
        "Agenda 3. June, Agenda 3. June.jpg",
        "../../etc/passwd, passwd.jpg",
        "'C:\\temp\\a.jpg', a.jpg",
        ".., file.jpg",
        ".hidden, hidden.jpg",
        "'a\r\nb\0c.jpg', abc.jpg",
        "gpj.\u202Eexe.jpg, gpj.exe.jpg",
        "Größe 世界.jpg, Größe 世界.jpg",
    })
    void namesHaveNoFoldersAndFitTheType(String given, String expected) throws IOException {
        assertThat(check(JPEG, given)).isEqualTo(new Accepted(FileType.JPEG, expected));
    }

    @Test
    void longNamesAreCutBeforeTheirEnd() throws IOException {
        FileVerdict verdict = check(PDF, "a".repeat(300) + ".pdf");

        assertThat(verdict).isEqualTo(new Accepted(FileType.PDF, "a".repeat(120) + ".pdf"));
    }

    @ParameterizedTest
    @CsvSource({"photo.jpg.exe", "page.html", "drawing.svg", "photo.pdf", "notes.docx"})
    void aPictureWithTheNameOfAnotherTypeIsRefused(String name) throws IOException {
        assertThat(check(JPEG, name)).isEqualTo(new Refused(Flaw.DISGUISED));
    }

    @ParameterizedTest
    @CsvSource({"plan.pdf.js", "plan.jpg", "plan.zip"})
    void aDocumentWithTheNameOfAnotherTypeIsRefused(String name) throws IOException {
        assertThat(check(PDF, name)).isEqualTo(new Refused(Flaw.DISGUISED));
    }

    private FileVerdict check(byte[] content, String name) throws IOException {
        return FileCheck.check(Files.write(folder.resolve("received"), content), name);
    }

    private static byte[] half(byte[] content) {
        return Arrays.copyOf(content, content.length / 2);
    }

    /** Replaces the end, and goes on with one byte for 10 MB. */
    private static byte[] endless(byte[] content, byte filler) {
        byte[] endless = new byte[10 << 20];
        Arrays.fill(endless, filler);
        System.arraycopy(content, 0, endless, 0, content.length - 2);
        return endless;
    }

    private static byte[] withFrame(int at, int value) {
        byte[] jpeg = JPEG.clone();
        jpeg[TestPictures.frame(jpeg) + at] = (byte) value;
        return jpeg;
    }

    private static byte[] withTwoFrames() {
        int frame = TestPictures.frame(JPEG);
        byte[] header = Arrays.copyOfRange(JPEG, frame + 4, frame + 19);
        return TestPictures.withSegment(0xc0, header, JPEG);
    }

    private static byte[] animatedWebp() {
        return join(
                ascii("RIFF\u0016\0\0\0WEBPVP8X\n\0\0\0\2\0\0\0"), new byte[] {9, 0, 0, 9, 0, 0});
    }

    private static byte[] webpThatClaims16383() {
        byte[] webp = WEBP.clone();
        // The size stands behind the marker of the first picture.
        for (int at = 12; at < 60; at++) {
            if (webp[at] == (byte) 0x9d && webp[at + 1] == 1 && webp[at + 2] == 0x2a) {
                byte[] largest = {(byte) 0xff, 0x3f, (byte) 0xff, 0x3f};
                System.arraycopy(largest, 0, webp, at + 3, largest.length);
                return webp;
            }
        }
        throw new IllegalStateException("Not a lossy WebP");
    }

    private static byte[] zip() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("run.class"));
            zip.write(1);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
