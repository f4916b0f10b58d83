package com.rechain.dao.media.processing.picture.pool;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.PictureOutcome;
import com.rechain.dao.media.processing.picture.PictureRefusal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import org.jboss.logging.Logger;

/**
 * Decodes pictures in other processes, so that a hostile picture can't harm the service. Processes
 * are started on demand and reused. One that crashes or times out is replaced.
 */
public final class DecoderPool implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(DecoderPool.class);

    private final DecoderSettings settings;
    private final Semaphore permits;
    private final Deque<WorkerProcess> idle = new ArrayDeque<>();
    private final Set<WorkerProcess> busy = new HashSet<>();
    private final LongAdder lost = new LongAdder();
    private boolean isClosed;

    public DecoderPool(DecoderSettings settings) {
        this.settings = settings;
        permits = new Semaphore(settings.processes(), true);
    }

    /**
     * Starts a process now, so that the first picture need not wait for it. Returns the name of the
     * library that decodes.
     */
    public String start() {
        try {
            WorkerProcess worker = take();
            giveBack(worker);
            LOG.infof("Pictures are decoded with %s", worker.library());
            return worker.library();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Re-encodes a received file: upright, in sRGB, without metadata. Blocks until it is done.
     *
     * @param received a complete file that {@code FileCheck} accepted as a picture
     * @throws UncheckedIOException if no process can be started
     */
    public PictureOutcome encode(Path received) {
        try {
            Optional<FileType> type = type(received);
            if (type.isEmpty() || !type.get().isPicture()) {
                return PictureRefusal.NOT_SUPPORTED;
            }
            if (!permits.tryAcquire(settings.maxWait().toMillis(), TimeUnit.MILLISECONDS)) {
                return PictureRefusal.BUSY;
            }
            try {
                return encode(type.get(), received);
            } finally {
                permits.release();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return PictureRefusal.BUSY;
        }
    }

    /** How many processes have crashed, or were killed after a timeout. */
    public long lost() {
        return lost.sum();
    }

    /** Kills all processes. Pictures that are being decoded are lost. */
    @Override
    public void close() {
        synchronized (idle) {
            isClosed = true;
            idle.forEach(WorkerProcess::close);
            idle.clear();
            busy.forEach(WorkerProcess::close);
        }
    }

    private PictureOutcome encode(FileType type, Path received) throws IOException {
        // Tries twice, because the process may have died for an unrelated reason.
        for (int attempt = 1; attempt <= 2; attempt++) {
            WorkerProcess worker = take();
            try {
                PictureOutcome outcome = worker.encode(type, received, settings.timeout());
                giveBack(worker);
                return outcome;
            } catch (TimeoutException e) {
                lost.increment();
                discard(worker);
                LOG.warnf("Stopped decoding a picture after %s", settings.timeout());
                return PictureRefusal.TOO_SLOW;
            } catch (IOException e) {
                discard(worker);
                if (Thread.currentThread().isInterrupted()) {
                    return PictureRefusal.BUSY;
                }
                lost.increment();
                LOG.warnf(e, "Lost the process that decoded a picture, attempt %d of 2", attempt);
            }
        }
        return PictureRefusal.DAMAGED;
    }

    private WorkerProcess take() throws IOException {
        WorkerProcess worker = takeIdle().orElse(null);
        if (worker == null) {
            worker = new WorkerProcess(settings);
        }
        synchronized (idle) {
            busy.add(worker);
            if (isClosed) {
                worker.close();
            }
        }
        return worker;
    }

    private Optional<WorkerProcess> takeIdle() {
        synchronized (idle) {
            int before = idle.size();
            idle.removeIf(worker -> !worker.isAlive());
            lost.add(before - idle.size());
            return Optional.ofNullable(idle.poll());
        }
    }

    private void giveBack(WorkerProcess worker) {
        synchronized (idle) {
            busy.remove(worker);
            // start() bypasses the semaphore, so there may be one process too many.
            boolean isOneTooMany = idle.size() + busy.size() >= settings.processes();
            if (isClosed || isOneTooMany) {
                worker.close();
            } else {
                idle.push(worker);
            }
        }
    }

    private void discard(WorkerProcess worker) {
        synchronized (idle) {
            busy.remove(worker);
            worker.close();
        }
    }

    private static Optional<FileType> type(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return FileType.of(in.readNBytes(FileType.FIRST_BYTES));
        }
    }
}
