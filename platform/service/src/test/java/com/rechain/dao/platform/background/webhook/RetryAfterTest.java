package com.rechain.dao.platform.background.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {
    @ParameterizedTest
    @CsvSource({
        "65, PT65S",
        "0.25, PT0.25S",
        "'Fri, 01 Jan 2027 12:02:00 GMT', PT2M",
        "'Fri, 01 Jan 2027 11:00:00 GMT', PT0S",
        ", PT0S",
        "-5, PT0S",
        "soon, PT0S",
        "99999999999999999999, PT0S"
    })
    void readsSecondsAndDates(String header, Duration pause) {
        assertThat(RetryAfter.of(header, Instant.parse("2027-01-01T12:00:00Z"))).isEqualTo(pause);
    }
}
