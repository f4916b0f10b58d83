package com.rechain.dao.media.processing.format;

import static com.rechain.dao.media.processing.picture.TestPictures.ascii;
import static com.rechain.dao.media.processing.picture.TestPictures.join;
import static com.rechain.dao.media.support.SampleDocuments.OFFICE;
import static com.rechain.dao.media.support.SampleDocuments.WORD;
import static com.rechain.dao.media.support.SampleDocuments.compound;
import static com.rechain.dao.media.support.SampleDocuments.office;
import static com.rechain.dao.media.support.SampleDocuments.openDocument;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.rechain.dao.media.processing.format.FileVerdict.Accepted;
import com.rechain.dao.media.processing.format.FileVerdict.Refused;
import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import com.rechain.dao.media.support.SampleDocuments;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that ordinary documents are accepted, and those that run something are not. */
class DocumentCheckTest {
    private static final byte[] PDF = TestPdfs.with("(hello)");
    private static final String SHEET = "850006000000000000%s0a000000";
    private static final String VBA_INFO = "020000040c00000001000000%s000000";
    private static final String ATTACHED = "<< /Type /EmbeddedFile >> << /UF (%s) >>";

    @TempDir Path folder;

    static Stream<Arguments> accepted() {
        return Stream.of(
                arguments("link.pdf", TestPdfs.with("<</S/URI/URI(https://a.example/S/Launch)>>")),
                arguments("metadata.pdf", TestPdfs.with("<li>HTML/JavaScript</li>")),
                arguments("no scripts.pdf", TestPdfs.with("<</Names<</JavaScript<</Names[]>>>>>>")),
                arguments("leading.pdf", join(ascii("HTTP/1.1 200 OK\r\n\r\n"), PDF)),
                arguments("trailing.pdf", join(PDF, new byte[9_000])),
                arguments("locked.pdf", TestPdfs.with("<< /Encrypt 5 0 R >>")),
                arguments(
                        "locked and packed.pdf",
                        join(
                                TestPdfs.withPacked("/Filter /FlateDecode", ascii("cipher")),
                                ascii("trailer << /Encrypt 5 0 R >>\n%%EOF"))),
                arguments("invoice.pdf", TestPdfs.with(ATTACHED.formatted("factur-x.xml"))),
                arguments("no files.pdf", TestPdfs.with("<< /EmbeddedFiles << /Names [] >> >>")),
                arguments("a.docx", office(WORD, "word/embeddings/table.xlsx")),
                arguments("a.xlsx", office(OFFICE + "spreadsheetml.sheet")),
                arguments("a.pptx", office(OFFICE + "presentationml.presentation")),
                arguments("a.ppsx", office(OFFICE + "presentationml.slideshow")),
                arguments(
                        "a.odt", openDocument("text", "Basic/Standard/script-lb.xml", "Scripts/")),
                arguments("a.ods", openDocument("spreadsheet")),
                arguments("a.odp", openDocument("presentation")),
                arguments("a.doc", compound(new byte[0], "1Table", "WordDocument")),
                arguments("a.xls", compound(hex(SHEET, "00"), "Workbook")),
                arguments("a.ppt", compound(hex(VBA_INFO, "00"), "PowerPoint Document")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void accepted(String name, byte[] content) throws IOException {
        String stem = name.substring(0, name.indexOf('.'));

        assertThat(check(content, stem))
                .isEqualTo(new Accepted(FileType.ofName(name).orElseThrow(), name));
    }

    static Stream<Arguments> refused() {
        byte[] word = office(WORD);
        byte[] loop = compound(new byte[0], "WordDocument");
        Arrays.fill(loop, 512, 1024, (byte) 0);
        String[] parts = IntStream.range(0, 10_000).mapToObj(i -> "p" + i).toArray(String[]::new);
        return Stream.of(
                arguments(Flaw.ACTIVE_CONTENT, TestPdfs.with(ATTACHED.formatted("bill.exe"))),
                arguments(Flaw.ACTIVE_CONTENT, TestPdfs.with("/JavaScript")),
                arguments(Flaw.ACTIVE_CONTENT, TestPdfs.with("%(\n<< /S /Launch >>")),
                arguments(Flaw.ACTIVE_CONTENT, TestPdfs.with("<</Encrypt 5 0 R/S/JavaScript>>")),
                arguments(Flaw.DAMAGED, join(PDF, ascii("5 0 obj 1 endobj"), new byte[2_000])),
                arguments(Flaw.MACROS, office(WORD, "word/VBAProject.bin")),
                arguments(Flaw.MACROS, office(WORD, "word/renamed.dat")),
                arguments(Flaw.MACROS, office(WORD, "word/embeddings/table.xlsm")),
                arguments(Flaw.MACROS, office(WORD, "setup.exe")),
                arguments(Flaw.MACROS, office("application/vnd.ms-excel.sheet.macroEnabled")),
                arguments(Flaw.MACROS, openDocument("text", "Basic/Standard/Module1.xml")),
                arguments(Flaw.MACROS, openDocument("text", "Object 1/Scripts/python/a.py")),
                arguments(Flaw.MACROS, compound(new byte[0], "WordDocument", "VBA")),
                arguments(Flaw.MACROS, compound(hex(SHEET, "01"), "Workbook")),
                arguments(Flaw.MACROS, compound(hex(VBA_INFO, "01"), "PowerPoint Document")),
                arguments(Flaw.ENCRYPTED, compound(new byte[0], "EncryptedPackage")),
                arguments(Flaw.ENCRYPTED, openDocument("text", "encrypted-package")),
                arguments(Flaw.UNPACKS_TOO_LARGE, SampleDocuments.unpackingTo(201)),
                arguments(Flaw.UNPACKS_TOO_LARGE, office(WORD, parts)),
                arguments(Flaw.DAMAGED, Arrays.copyOf(word, word.length / 2)),
                arguments(Flaw.DAMAGED, Arrays.copyOf(loop, 600)),
                arguments(Flaw.DAMAGED, loop),
                arguments(Flaw.NOT_SUPPORTED, office("image/png")),
                arguments(Flaw.NOT_SUPPORTED, openDocument("base")),
                arguments(Flaw.NOT_SUPPORTED, compound(new byte[0], "Installer")),
                arguments(Flaw.NOT_SUPPORTED, ascii("MZ\u0090\0\3\0\0\0")));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource
    void refused(Flaw cause, byte[] content) throws IOException {
        assertThat(check(content, "")).isEqualTo(new Refused(cause));
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8,''",
        "UTF-8,\ufeff",
        "UTF-16,''",
        "UTF-16LE,''",
        "UTF-16LE,\ufeff",
        "windows-1252,''",
        "windows-1256,''",
        "Shift_JIS,''"
    })
    void textIsTakenInEveryUsualEncoding(String encoding, String mark) throws IOException {
        byte[] text =
                (mark + "Name;m²\r\nZoë\tمرحبا 屋根;12\r\n").getBytes(Charset.forName(encoding));

        assertThat(check(text, "Flats.CSV")).isEqualTo(new Accepted(FileType.CSV, "Flats.csv"));
    }

    @ParameterizedTest
    @CsvSource({
        "notes.txt, notes.txt",
        "notes.md, notes.md",
        "notes, notes.txt",
        "keys.reg, keys.reg.txt",
        "run.command, run.command.txt",
        "run.bat., run.bat..txt",
        "page.shtml, page.shtml.txt",
        "run.bat,",
        "page.HTML,",
        "drawing.svg,",
        "plan.pdf,"
    })
    void theNameOfATextNeverMakesItAProgramOrAPage(String given, String expected)
            throws IOException {
        FileVerdict verdict = check(ascii("<script>x()</script>"), given);

        assertThat(verdict instanceof Accepted text ? text.name() : null).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"a.doc, a.docx", "a.docm, a.docx", "a.xlsx, a.docx", "a.jar,", "a.png,"})
    void theContentOfADocumentDecidesItsEnding(String given, String expected) throws IOException {
        assertThat(check(office(WORD), given))
                .isEqualTo(
                        expected == null
                                ? new Refused(Flaw.DISGUISED)
                                : new Accepted(FileType.DOCX, expected));
    }

    private static byte[] hex(String records, String value) {
        return HexFormat.of().parseHex(records.formatted(value));
    }

    private FileVerdict check(byte[] content, String name) throws IOException {
        return FileCheck.check(Files.write(folder.resolve("received"), content), name);
    }
}
