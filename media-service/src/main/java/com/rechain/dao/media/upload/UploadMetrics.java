package com.rechain.dao.media.upload;

import com.rechain.dao.platform.problem.Problem;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.function.Supplier;

/** Counts uploads by their outcome, and measures how long a complete file takes. */
@Startup
@ApplicationScoped
class UploadMetrics {
    private static final String UPLOADS = "dao.media.uploads";
    private static final String OUTCOME = "outcome";
    private static final String STORED = "stored";

    private final MeterRegistry metrics;
    private final Counter received;

    UploadMetrics(MeterRegistry metrics) {
        this.metrics = metrics;
        // Registers the meters at 0, so that the first upload shows as an increase.
        received = metrics.counter("dao.media.received.bytes");
        metrics.timer(UPLOADS, OUTCOME, STORED);
    }

    UploadOutcome measure(Supplier<UploadOutcome> accept) {
        Timer.Sample time = Timer.start(metrics);
        UploadOutcome outcome = accept.get();
        String name =
                switch (outcome) {
                    case UploadOutcome.Stored(var file) -> {
                        received.increment(file.bytes());
                        yield STORED;
                    }
                    case UploadOutcome.Present _ -> "present";
                    case UploadOutcome.Refused(Problem problem) -> problem.code();
                };
        time.stop(metrics.timer(UPLOADS, OUTCOME, name));
        return outcome;
    }
}
