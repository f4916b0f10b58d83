package com.rechain.dao.media.upload.body;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.media.MediaProblem;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Limits how many files an instance receives at the same time, and so how much disk they need. */
@ApplicationScoped
public class UploadSlots {
    private final BodyReceiver receiver;
    private final Semaphore free;

    UploadSlots(BodyReceiver receiver, MediaConfig config, MeterRegistry metrics) {
        this.receiver = receiver;
        free = new Semaphore(config.uploadsAtOnce());
        Gauge.builder(
                        "dao.media.uploads.arriving",
                        free,
                        slots -> config.uploadsAtOnce() - slots.availablePermits())
                .register(metrics);
    }

    /** Runs {@code reception}, or answers 503 if too many others run. */
    public Response run(Supplier<Response> reception) {
        if (!free.tryAcquire()) {
            receiver.closeAfterAnswer();
            return ProblemResponses.of(MediaProblem.busy());
        }
        try {
            return reception.get();
        } finally {
            free.release();
        }
    }
}
