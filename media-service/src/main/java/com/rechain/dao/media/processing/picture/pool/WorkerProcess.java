package com.rechain.dao.media.processing.picture.pool;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.PictureOutcome;
import com.rechain.dao.media.processing.picture.worker.WorkerProtocol;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One process that decodes pictures. Only one thread at a time may use it. */
final class WorkerProcess implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private final Process process;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final String library;

    /** Starts a process, and waits until it can take a picture. */
    WorkerProcess(DecoderSettings settings) throws IOException {
        process = WorkerCommand.builder(settings).start();
        in = new DataInputStream(new BufferedInputStream(process.getInputStream(), 1 << 16));
        out = new DataOutputStream(process.getOutputStream());
        try {
            library = withTimeout(START_LIMIT, in::readUTF);
        } catch (IOException | TimeoutException e) {
            close();
            throw new IOException("Failed to start a process that decodes pictures", e);
        }
    }

    /** The image library that the process uses, with its version. */
    String library() {
        return library;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /**
     * Encodes a picture. After an exception the process can't be used any more.
     *
     * @throws IOException if the process has died or sent an invalid response
     */
    PictureOutcome encode(FileType type, Path picture, Duration limit)
            throws IOException, TimeoutException {
        return withTimeout(
                limit,
                () -> {
                    WorkerProtocol.writeRequest(out, type, Math.toIntExact(Files.size(picture)));
                    try (InputStream bytes = Files.newInputStream(picture)) {
                        bytes.transferTo(out);
                    }
                    out.flush();
                    return WorkerProtocol.readAnswer(in);
                });
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /**
     * Runs the exchange on its own thread with a timeout, because reading from a process can't be
     * interrupted. The thread ends when the process is killed.
     */
    private <T> T withTimeout(Duration limit, Callable<T> exchange)
            throws IOException, TimeoutException {
        FutureTask<T> task = new FutureTask<>(exchange);
        Thread.ofPlatform().daemon().name("picture-worker-" + process.pid()).start(task);
        try {
            return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException("The process that decodes pictures is lost", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while a picture was decoded", e);
        }
    }
}
