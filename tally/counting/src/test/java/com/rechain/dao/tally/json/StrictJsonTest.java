package com.rechain.dao.tally.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StrictJsonTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "  ",
                "{",
                "{} {}",
                "{'a':1}",
                "{\"a\":NaN}",
                "[1,]",
                "{\"a\":01}",
                "/**/{}"
            })
    void brokenTextIsRefused(String text) {
        assertThat(rules(StrictJson.parse(text))).containsExactly("json");
    }

    @Test
    void aNameThatIsUsedTwiceIsRefused() {
        assertThat(rules(StrictJson.parse("{\"a\":1,\"a\":1}"))).containsExactly("unique-names");
    }

    @Test
    void invalidUtf8IsRefused() {
        assertThat(StrictJson.parse(new byte[] {'"', (byte) 0xc3, '"'}))
                .isInstanceOf(Parsed.Refused.class);
        assertThat(StrictJson.parse(new byte[] {'"', (byte) 0xff, (byte) 0xfe, '"'}))
                .isInstanceOf(Parsed.Refused.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"a":"Für"}          | 1 | 8
                    {"a":"Café           | 1 | 10
                    {“a”:1}              | 1 | 2
                    {"a":1,~ "a":"Für"}  | 2 | 8
                    """)
    void anotherEncodingIsNamedWithItsFirstByte(String text, int line, int column) {
        byte[] bytes = text.replace('~', '\n').getBytes(Charset.forName("windows-1252"));

        assertThat(faults(StrictJson.parse(bytes)))
                .containsExactly(
                        new Fault(
                                "",
                                "utf-8",
                                "The text is not UTF-8 (line %d, column %d). Save it in that encoding."
                                        .formatted(line, column)));
    }

    @Test
    void brokenJsonInUtf16IsReportedAsBrokenJson() {
        assertThat(rules(StrictJson.parse("{\"ä\":1,}".getBytes(StandardCharsets.UTF_16LE))))
                .containsExactly("json");
    }

    @Test
    void aDuplicateNameIsReportedOnOneShortLine() {
        String name = "a\\n" + "b".repeat(200);

        assertThat(faults(StrictJson.parse("{\"%s\":1,\"%s\":1}".formatted(name, name))))
                .extracting(Fault::message)
                .first(STRING)
                .startsWith("A name is used twice in one object: a bbb")
                .contains("b… (line 1, column ")
                .hasSizeLessThan(180);
    }

    @Test
    void depthIsBounded() {
        assertThat(rules(StrictJson.parse("[".repeat(65) + "]".repeat(65))))
                .containsExactly("json");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    [1e99999999999]  | A number has too many digits in its exponent (line 1, column 15).
                    [{"a":1,"a":2}]  | A name is used twice in one object: a (line 1, column 12).
                    [1 2]            | The text is not valid JSON (line 1, column 4).
                    """)
    void theCauseIsNamedWithItsPlace(String text, String sentence) {
        assertThat(faults(StrictJson.parse(text)))
                .extracting(Fault::message)
                .containsExactly(sentence);
    }

    private static List<String> rules(Parsed<JsonNode> parsed) {
        return faults(parsed).stream().map(Fault::rule).toList();
    }

    private static List<Fault> faults(Parsed<JsonNode> parsed) {
        return ((Parsed.Refused<JsonNode>) parsed).faults();
    }
}
