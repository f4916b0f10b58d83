package com.rechain.dao.media.pdf;

import com.rechain.dao.media.delivery.address.DownloadUrls;
import com.rechain.dao.media.storage.file.ReadableFile;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;

/** Generates PDF and DOCX files, one at a time so that serving pictures is not slowed. */
@ApplicationScoped
class DocumentGenerator {
    static final int MAX_TEXTS = 8_000;
    static final int MAX_CHARACTERS = 300_000;
    static final int MAX_QR_CODES = 100;
    static final int MAX_PICTURES = 500;
    private static final int MAX_WAITING = 4;

    private final ExecutorService executor =
            new ThreadPoolExecutor(
                    0,
                    1,
                    1,
                    TimeUnit.MINUTES,
                    new ArrayBlockingQueue<>(MAX_WAITING),
                    Thread.ofPlatform().daemon().name("typesetter").factory());
    private final DownloadUrls files;
    private final PdfPictures pictures;

    DocumentGenerator(DownloadUrls files, PdfPictures pictures) {
        this.files = files;
        this.pictures = pictures;
    }

    /**
     * @throws ProblemException if the document is too large, or the queue is full
     */
    byte[] typeset(PdfRequest request, UUID readerId) throws InterruptedException {
        requireWithinLimits(request);
        List<String> keys = request.pictures();
        List<ReadableFile> readable =
                keys.isEmpty() ? List.of() : files.findReadable(keys, readerId);
        try {
            return executor.submit(() -> file(request, pictures.read(request, readable))).get();
        } catch (RejectedExecutionException _) {
            throw new ProblemException(
                    PlatformProblem.UNAVAILABLE
                            .with("Too many documents are being made. Try again in some seconds.")
                            .retryAfter(Duration.ofSeconds(3)));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException("Failed to typeset a document", e);
        }
    }

    private static byte[] file(PdfRequest request, Map<String, byte[]> pictures)
            throws IOException, ParserConfigurationException, TransformerException {
        return request.isDocx()
                ? DocxFile.of(request, pictures)
                : Typesetter.pdf(request, pictures);
    }

    private static void requireWithinLimits(PdfRequest request) {
        if (request.texts().count() > MAX_TEXTS
                || request.texts().mapToLong(String::length).sum() > MAX_CHARACTERS
                || request.qrCodes() > MAX_QR_CODES
                || request.pictures().size() > MAX_PICTURES) {
            throw PlatformProblem.PAYLOAD_TOO_LARGE.exception(
                    "A document may have %d blocks and cells, %d characters, %d QR codes and %d pictures. Split it."
                            .formatted(MAX_TEXTS, MAX_CHARACTERS, MAX_QR_CODES, MAX_PICTURES));
        }
    }

    @PreDestroy
    void stop() {
        executor.shutdownNow();
    }
}
