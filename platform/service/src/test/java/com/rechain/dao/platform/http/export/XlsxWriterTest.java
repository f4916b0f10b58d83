package com.rechain.dao.platform.http.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;

class XlsxWriterTest {
    private static final String SHEET = "xl/worksheets/sheet1.xml";

    @Test
    void theWorkbookHasAllItsParts() throws Exception {
        Map<String, String> parts = parts(10, new Object[] {"name"}, new Object[] {"Anna"});

        assertThat(parts)
                .containsOnlyKeys(
                        SHEET,
                        "xl/styles.xml",
                        "xl/workbook.xml",
                        "xl/_rels/workbook.xml.rels",
                        "_rels/.rels",
                        "[Content_Types].xml");
        for (String part : parts.values()) {
            DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(new ByteArrayInputStream(part.getBytes(UTF_8)));
        }
    }

    @Test
    void formulasAreTextAndNumbersAreNumbers() throws IOException {
        String sheet = parts(10, new Object[] {"=1+1", 42, null}).get(SHEET);

        assertThat(sheet)
                .contains(
                        "<row><c t=\"inlineStr\"><is><t xml:space=\"preserve\">=1+1</t></is></c><c><v>42</v></c><c/></row>")
                .doesNotContain("<f>");
    }

    @Test
    void instantsAreDatesAndColumnsAreAsWideAsTheirContent() throws IOException {
        String sheet =
                parts(
                                10,
                                new Object[] {"at", "name", "reason"},
                                new Object[] {
                                    Instant.parse("2026-12-24T18:00:00Z"),
                                    "Ada Lovelace",
                                    "x".repeat(500)
                                })
                        .get(SHEET);

        assertThat(sheet)
                .contains("<c s=\"1\"><v>46380.7500000000</v></c>")
                .containsSubsequence(
                        "<cols>",
                        "width=\"26\"",
                        "width=\"15\"",
                        "width=\"70\"",
                        "</cols><sheetData>");
    }

    @Test
    void numbersThatASpreadsheetWouldRoundAreText() throws IOException {
        assertThat(parts(10, new Object[] {new BigInteger("1234567890123456")}).get(SHEET))
                .contains(">1234567890123456</t>");
    }

    @Test
    void charactersWithAMeaningInTheFileAreEscaped() throws IOException {
        assertThat(parts(10, new Object[] {"a < b & c\r _x0041_ \u0001"}).get(SHEET))
                .contains(">a &lt; b &amp; c_x000D_ _x005F_x0041_ _x0001_</t>");
    }

    @Test
    void textThatIsTooLongForACellIsShortened() throws IOException {
        String sheet = parts(10, new Object[] {"x".repeat(XlsxCells.LONGEST_TEXT + 1)}).get(SHEET);

        assertThat(sheet).contains("x".repeat(XlsxCells.LONGEST_TEXT - 1) + "…</t>");
    }

    @Test
    void rowsThatDoNotFitAreOnTheNextSheet() throws IOException {
        Map<String, String> parts =
                parts(2, new Object[] {"name"}, new Object[] {"Anna"}, new Object[] {"Ben"});

        assertThat(parts.get(SHEET)).contains("name", "Anna").doesNotContain("Ben");
        assertThat(parts.get("xl/worksheets/sheet2.xml")).contains("name", "Ben");
        assertThat(parts.get("xl/workbook.xml")).contains("sheetId=\"2\"");
    }

    private static Map<String, String> parts(int mostRows, Object[]... rows) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        XlsxWriter table = new XlsxWriter(file, mostRows);
        for (Object[] row : rows) {
            table.row(row);
        }
        table.finish();
        Map<String, String> parts = new LinkedHashMap<>();
        try (ZipInputStream zip =
                new ZipInputStream(new ByteArrayInputStream(file.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                parts.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
            }
        }
        return parts;
    }
}
