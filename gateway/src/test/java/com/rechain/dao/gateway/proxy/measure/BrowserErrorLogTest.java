package com.rechain.dao.gateway.proxy.measure;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.proxy.measure.BrowserReport.ScriptError;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BrowserErrorLogTest {
    private final AtomicLong now = new AtomicLong();
    private final BrowserErrorLog log = new BrowserErrorLog(now::get);

    @Test
    void eachPlaceIsWrittenOnceAnHour() {
        assertThat(log.markIfNew(at(1))).isTrue();
        assertThat(log.markIfNew(at(1))).isFalse();
        assertThat(log.markIfNew(at(2))).isTrue();

        now.addAndGet(Duration.ofHours(1).toNanos());

        assertThat(log.markIfNew(at(1))).isTrue();
    }

    @Test
    void inventedPlacesCannotFillTheLog() {
        assertThat(IntStream.range(0, 1_000).filter(line -> log.markIfNew(at(line)))).hasSize(50);
    }

    private static ScriptError at(int line) {
        return new ScriptError("/", "TypeError", "main-AB.js", line, 1);
    }
}
