package com.rechain.dao.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutageLogTest {
    private final List<String> lines = new ArrayList<>();
    private long seconds;
    private final OutageLog outage =
            new OutageLog(
                    (level, line) -> lines.add(seconds + " " + level + " " + line),
                    "send",
                    () -> Duration.ofSeconds(seconds).toNanos());

    @Test
    void failuresThatEndWithinTheTimeOfAStartAreNoWarning() {
        outage.succeeded();
        failFor(170);
        outage.succeeded();
        failFor(170);

        assertThat(lines)
                .containsExactly(
                        "0 INFO Waiting to send: refused",
                        "170 INFO Was able to send after 170 s",
                        "170 INFO Waiting to send: refused");
    }

    @Test
    void aLastingFailureIsAWarningEveryMinute() {
        failFor(250);

        assertThat(lines)
                .containsExactly(
                        "0 INFO Waiting to send: refused",
                        "180 WARN Failed to send; will retry: refused",
                        "240 WARN Failed to send; will retry: refused");
    }

    private void failFor(int duration) {
        for (int i = 0; i < duration; i++, seconds++) {
            outage.failed("refused");
        }
    }
}
