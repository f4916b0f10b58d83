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

/** Limits an instance's concurrent uploads, and with that the disk space they need. */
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

    /** Runs the upload, or responds with 503 if all slots are taken. */
    public Response run(Supplier<Response> upload) {
        if (!free.tryAcquire()) {
            receiver.closeAfterAnswer();
            return ProblemResponses.of(MediaProblem.busy());
        }
        try {
            return upload.get();
        } finally {
            free.release();
        }
    }
}
