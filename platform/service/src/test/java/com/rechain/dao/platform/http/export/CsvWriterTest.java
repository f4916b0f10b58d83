package com.rechain.dao.platform.http.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CsvWriterTest {
    @Test
    void idsAndTimesStayAsTheyAre() throws IOException {
        assertThat(row("0190-a1", "2026-12-27T10:00:00.5Z", "", "a-b "))
                .isEqualTo("0190-a1,2026-12-27T10:00:00.5Z,,\"a-b \"");
    }

    @Test
    void excelRecognisesTheEncoding() throws IOException {
        assertThat(written("Grüße")).isEqualTo("\uFEFFGrüße\r\n");
    }

    @Test
    void numbersKeepAllDigitsAndNullIsEmpty() throws IOException {
        assertThat(row(new BigInteger("12345678901234567890"), null, 7))
                .isEqualTo("12345678901234567890,,7");
    }

    @Test
    void separatorsQuotesAndLineBreaksStayInTheirCell() throws IOException {
        assertThat(row("a,b", "say \"hi\"", "two\nlines"))
                .isEqualTo("\"a,b\",\"say \"\"hi\"\"\",\"two\nlines\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "=1+1 | '=1+1",
                "+1 | '+1",
                "-1 | '-1",
                "@SUM(A1) | '@SUM(A1)",
                "＝1+1 | '＝1+1",
                "a;=1+1 | a;'=1+1",
                "a,\"=1+1 | a,'\"=1+1",
                "1 = 1 | 1 = 1",
                "well-known | well-known"
            })
    void formulasAreText(String text, String expected) throws IOException {
        assertThat(row(text).replaceAll("^\"|\"$", "").replace("\"\"", "\"")).isEqualTo(expected);
    }

    @Test
    void aTextThatBeginsWithATabOrALineBreakIsNoFormula() throws IOException {
        assertThat(row("\t=1")).isEqualTo("\"'\t'=1\"");
        assertThat(row("\r=1")).isEqualTo("\"'\r'=1\"");
    }

    private static String row(Object... cells) throws IOException {
        return written(cells).substring(1).replaceAll("\r\n$", "");
    }

    private static String written(Object... cells) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        TableWriter table = TableFormat.CSV.open(file);
        table.row(cells);
        table.finish();
        return file.toString(UTF_8);
    }
}
