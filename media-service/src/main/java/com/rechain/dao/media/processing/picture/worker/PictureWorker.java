package com.rechain.dao.media.processing.picture.worker;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.PictureOutcome;
import com.rechain.dao.media.processing.picture.worker.WorkerProtocol.Request;
import com.rechain.dao.media.processing.picture.worker.encoder.PictureRefusedException;
import com.rechain.dao.media.processing.picture.worker.encoder.VariantEncoder;
import com.rechain.dao.media.processing.picture.worker.imageio.ImageIoEncoder;
import com.rechain.dao.media.processing.picture.worker.system.ProcessLimits;
import com.rechain.dao.media.processing.picture.worker.vips.VipsEncoder;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.NoSuchElementException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The main class of the process that decodes pictures. It encodes one picture at a time. It exits
 * as soon as stdin is closed, even in the middle of a picture, so it never outlives the service.
 */
public final class PictureWorker {
    /** Uses ImageIO even where libvips is installed. */
    public static final String WITHOUT_LIBVIPS = "without-libvips";

    /** A WebP of 500 x 2 pixels, encoded at startup to load all required code. */
    private static final String SAMPLE = "UklGRh4AAABXRUJQVlA4TBEAAAAv80EAEAdQ5CrUo3+BiOh/AAA=";

    private static final long IDLE_SECONDS = 10;

    private PictureWorker() {}

    /**
     * Writes the name of its image library to stdout, and then answers requests.
     *
     * @param arguments the memory limit in MiB, and optionally {@link #WITHOUT_LIBVIPS}
     */
    public static void main(String[] arguments) throws IOException {
        ProcessLimits limits = new ProcessLimits();
        limits.lowerPriority();
        VariantEncoder encoder =
                encoder(arguments.length > 1 && arguments[1].equals(WITHOUT_LIBVIPS));
        limits.apply(Long.parseLong(arguments[0]) << 20);

        DataOutputStream out =
                new DataOutputStream(
                        new BufferedOutputStream(
                                new FileOutputStream(FileDescriptor.out), 1 << 16));
        out.writeUTF(encoder.name());
        out.flush();
        BlockingQueue<Request> requests = new ArrayBlockingQueue<>(1);
        Thread.ofPlatform().daemon().start(() -> answer(encoder, requests, out, limits));
        readUntilEnd(new DataInputStream(new FileInputStream(FileDescriptor.in)), requests);
    }

    /** Keeps reading during decoding, to notice at once when the service has exited. */
    private static void readUntilEnd(DataInputStream in, BlockingQueue<Request> requests) {
        try {
            while (true) {
                requests.put(WorkerProtocol.readRequest(in));
            }
        } catch (IOException | InterruptedException e) {
            Runtime.getRuntime().halt(0);
        }
    }

    private static void answer(
            VariantEncoder encoder,
            BlockingQueue<Request> requests,
            DataOutputStream out,
            ProcessLimits limits) {
        try {
            while (true) {
                Request request = requests.poll(IDLE_SECONDS, TimeUnit.SECONDS);
                if (request == null) {
                    limits.freeMemory();
                    request = requests.take();
                }
                WorkerProtocol.writeAnswer(out, outcome(encoder, request));
            }
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            // The service notices the exit and starts another process.
            Runtime.getRuntime().halt(1);
        }
    }

    private static PictureOutcome outcome(VariantEncoder encoder, Request request) {
        try {
            return encoder.encode(request.type(), request.received());
        } catch (PictureRefusedException e) {
            return e.refusal();
        }
    }

    /** Creates the best available encoder, and tests it with the sample picture. */
    private static VariantEncoder encoder(boolean isWithoutVips) throws IOException {
        byte[] sample = Base64.getDecoder().decode(SAMPLE);
        if (!isWithoutVips) {
            try {
                VariantEncoder encoder = new VipsEncoder();
                encoder.encode(FileType.WEBP, sample);
                return encoder;
            } catch (IllegalArgumentException
                    | NoSuchElementException
                    | PictureRefusedException e) {
                // libvips is not installed, too old, or built without one of the formats.
            }
        }
        VariantEncoder encoder = new ImageIoEncoder();
        encoder.encode(FileType.WEBP, sample);
        return encoder;
    }
}
