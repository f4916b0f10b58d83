package com.rechain.dao.media.pdf;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Typesets one document at a time, of a limited size, so that pictures are served meanwhile. */
@ApplicationScoped
class Pdfs {
    static final int MAX_TEXTS = 8_000;
    static final int MAX_CHARACTERS = 300_000;
    static final int MAX_QR_CODES = 100;
    private static final int MAX_WAITING = 4;

    private final ExecutorService thread =
            new ThreadPoolExecutor(
                    0,
                    1,
                    1,
                    TimeUnit.MINUTES,
                    new ArrayBlockingQueue<>(MAX_WAITING),
                    Thread.ofPlatform().daemon().name("typesetter").factory());

    /**
     * @throws ProblemException if the document is too large, or too many others wait
     */
    byte[] typeset(PdfRequest request) throws InterruptedException {
        requireWithinLimits(request);
        try {
            return thread.submit(() -> Typesetter.pdf(request)).get();
        } catch (RejectedExecutionException _) {
            throw new ProblemException(
                    PlatformProblem.UNAVAILABLE
                            .with("Too many documents are being made. Try again in some seconds.")
                            .retryAfter(Duration.ofSeconds(3)));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ProblemException problem
                    ? problem
                    : new IllegalStateException("Failed to typeset a document", e);
        }
    }

    private static void requireWithinLimits(PdfRequest request) {
        if (request.texts().count() > MAX_TEXTS
                || request.texts().mapToLong(String::length).sum() > MAX_CHARACTERS
                || request.qrCodes() > MAX_QR_CODES) {
            throw new ProblemException(
                    PlatformProblem.PAYLOAD_TOO_LARGE.with(
                            "A document may have %d blocks and cells, %d characters and %d QR codes. Split it."
                                    .formatted(MAX_TEXTS, MAX_CHARACTERS, MAX_QR_CODES)));
        }
    }

    @PreDestroy
    void stop() {
        thread.shutdownNow();
    }
}
