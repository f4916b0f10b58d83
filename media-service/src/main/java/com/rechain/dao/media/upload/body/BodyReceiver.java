package com.rechain.dao.media.upload.body;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.media.MediaProblem;
import com.rechain.dao.platform.http.RequestEnd;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jboss.logging.Logger;

/** Streams request bodies to disk, so that memory use does not depend on their size. */
@ApplicationScoped
public class BodyReceiver {
    /** The largest file that can be uploaded. */
    public static final long MAX_FILE_BYTES = 10 * 1024 * 1024;

    private static final Logger LOG = Logger.getLogger(BodyReceiver.class);
    private static final int BUFFER = 65_536;
    // Below the HTTP server's limit, at which it would disconnect without an error.
    private static final long MAX_SKIPPED = MAX_FILE_BYTES + 1_000_000;

    private final CurrentVertxRequest request;
    private final Duration timeout;
    private final Clock clock;

    BodyReceiver(CurrentVertxRequest request, MediaConfig config, Clock clock) {
        this.request = request;
        this.timeout = config.receiveWithin();
        this.clock = clock;
    }

    /**
     * Writes the next {@code maxBytes} bytes, or fewer if the body ends first. After a failure,
     * {@code target} holds the bytes received so far.
     *
     * @return how many bytes were written
     * @throws ProblemException {@code request-timeout} if the connection is lost or the body takes
     *     too long, {@code storage-unavailable} if the disk is full
     */
    public long receive(InputStream body, Path target, long maxBytes) {
        try (OutputStream out = Files.newOutputStream(target)) {
            return copy(body, out, maxBytes);
        } catch (IOException e) {
            LOG.errorf("Failed to write a received file to the temporary folder: %s", e);
            throw new ProblemException(MediaProblem.notStored(), e);
        }
    }

    private long copy(InputStream body, OutputStream out, long maxBytes) throws IOException {
        Instant deadline = clock.instant().plus(timeout);
        byte[] buffer = new byte[BUFFER];
        long written = 0;
        while (written < maxBytes) {
            int read = read(body, buffer, (int) Math.min(BUFFER, maxBytes - written));
            if (read < 0) {
                break;
            }
            out.write(buffer, 0, read);
            written += read;
            if (clock.instant().isAfter(deadline)) {
                throw tooSlow();
            }
        }
        return written;
    }

    /** Whether the body has ended. Consumes one byte if it has not. */
    public boolean isAtEnd(InputStream body) {
        return read(body, new byte[1], 1) < 0;
    }

    private static int read(InputStream body, byte[] buffer, int maxBytes) {
        try {
            return body.read(buffer, 0, maxBytes);
        } catch (IOException e) {
            throw new ProblemException(
                    PlatformProblem.REQUEST_TIMEOUT.with(
                            "The connection was lost before the whole body had arrived."),
                    e);
        }
    }

    /**
     * Drains the body of a refused request, because many clients read the response only after they
     * have sent everything. If the body is too long, closes the connection after the response.
     * Stores nothing, because {@link UploadSlots} does not limit refused requests.
     */
    public void skip(InputStream body) {
        try {
            if (copy(body, OutputStream.nullOutputStream(), MAX_SKIPPED) < MAX_SKIPPED) {
                return;
            }
        } catch (IOException | ProblemException e) {
            LOG.debugf("The rest of a refused body was not read: %s", e);
        }
        closeAfterAnswer();
    }

    /** Closes the connection after the response, because the body is not fully read. */
    public void closeAfterAnswer() {
        RoutingContext current = request.getCurrent();
        current.response().putHeader("Connection", "close");
        RequestEnd.always(current, () -> current.request().connection().close());
    }

    private ProblemException tooSlow() {
        return PlatformProblem.REQUEST_TIMEOUT.exception(
                "The file did not arrive within %d seconds. Send it in parts, and continue where it stopped."
                        .formatted(timeout.toSeconds()));
    }
}
