package com.rechain.dao.platform.request;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IfNoneMatchTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\'',
            value = {
                "\"a\"|\"a\"|true",
                "W/\"a\"|\"a\"|true",
                "\"a\"|W/\"a\"|true",
                "\"b\", \"a\"|\"a\"|true",
                "*|\"a\"|true",
                "\"b\"|\"a\"|false",
                "\"aa\"|\"a\"|false",
                "a|\"a\"|false",
                "|\"a\"|false"
            })
    void aCallerWhoHoldsTheAnswerIsRecognised(String header, String etag, boolean names) {
        assertThat(IfNoneMatch.matches(header, etag)).isEqualTo(names);
    }
}
