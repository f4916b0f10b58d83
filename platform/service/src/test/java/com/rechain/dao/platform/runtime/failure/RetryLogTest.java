package com.rechain.dao.platform.runtime.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.telemetry.OutageLog;
import org.jboss.logging.Logger.Level;
import org.junit.jupiter.api.Test;

class RetryLogTest {
    @Test
    void anOutageIsAWarningOnceItHasLastedLongerThanAStart() {
        long now = System.nanoTime();

        assertThat(RetryLog.levelOfOutageSince(now)).isEqualTo(Level.INFO);
        assertThat(RetryLog.levelOfOutageSince(now - OutageLog.START_TIME.toNanos()))
                .isEqualTo(Level.WARN);
    }
}
