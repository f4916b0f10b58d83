package com.rechain.dao.media.processing.picture.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WorkerEndIT {
    @Test
    void aWorkerEndsWhenTheServiceIsGone() throws Exception {
        DecoderSettings settings =
                new DecoderSettings(2, Duration.ofSeconds(20), Duration.ofSeconds(5), 768, true);
        Process worker = WorkerCommand.builder(settings).start();
        try {
            // It has started when it says the name of its library.
            assertThat(worker.getInputStream().read()).isNotNegative();

            // This is all that happens to its input when the service is killed.
            worker.getOutputStream().close();

            assertThat(worker.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(worker.exitValue()).isZero();
        } finally {
            worker.destroyForcibly();
        }
    }
}
