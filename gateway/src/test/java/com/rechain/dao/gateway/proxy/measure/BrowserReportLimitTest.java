package com.rechain.dao.gateway.proxy.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserReportLimitTest {
    private final AtomicLong now = new AtomicLong();
    private final BrowserReportLimit limit = new BrowserReportLimit(now::get);

    @Test
    void anAddressCanSendSixtyReportsAMinute() {
        send(60, "192.0.2.1");

        assertThat(limit.tryAcquire("192.0.2.1")).isFalse();
        assertThat(limit.tryAcquire("192.0.2.2")).isTrue();
    }

    @Test
    void theMinuteDoesNotBeginAnewWithEachReport() {
        send(59, "192.0.2.1");
        now.addAndGet(Duration.ofSeconds(59).toNanos());
        send(2, "192.0.2.1");
        assertThat(limit.tryAcquire("192.0.2.1")).isFalse();

        now.addAndGet(Duration.ofSeconds(2).toNanos());

        assertThat(limit.tryAcquire("192.0.2.1")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "2001:db8:1:2::1, 2001:db8:1:2:ffff::9, false",
        "2001:db8:1:2::1, 2001:db8:1:3::1, true",
        "::ffff:192.0.2.1, ::ffff:192.0.2.2, true",
        "192.0.2.1:50123, 192.0.2.1:50124, false",
        "unknown, hidden, false"
    })
    void aNetworkOfVersionSixCountsAsOneAddress(String first, String second, boolean allowed) {
        send(60, first);

        assertThat(limit.tryAcquire(second)).isEqualTo(allowed);
    }

    private void send(int reports, String address) {
        for (int i = 0; i < reports; i++) {
            limit.tryAcquire(address);
        }
    }
}
