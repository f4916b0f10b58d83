package com.rechain.dao.devstack.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusCommandTest {
    @ParameterizedTest(name = "{0}, answers: {1}, new: {2}")
    @CsvSource({
        "notification-service-1, false, true, true",
        "media-service-2, false, true, true",
        "notification-service-1, false, false, false",
        "voting-service-1, false, true, false",
        "kafka, false, true, false",
        "voting-service-1, true, false, true"
    })
    void onlyTheServicesThatStartLastMayStillBeStarting(
            String process, boolean answers, boolean isNew, boolean isFine) {
        assertThat(StatusCommand.isFine(process, answers, isNew)).isEqualTo(isFine);
    }
}
