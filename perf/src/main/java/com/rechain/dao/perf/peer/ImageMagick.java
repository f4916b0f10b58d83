package com.rechain.dao.perf.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.perf.cli.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/**
 * Processes a picture with ImageMagick the way media-service does: decodes it, turns it upright,
 * shrinks it to three widths, and encodes each as WebP and JPEG without metadata. ImageMagick uses
 * all processors.
 */
public final class ImageMagick {
    /** The widths that media-service makes. */
    private static final List<Integer> WIDTHS = List.of(1600, 800, 400);

    private static final List<String> SETTINGS =
            List.of("-auto-orient", "-strip", "-quality", "78", "-define", "webp:method=2");
    private static final String RECEIVED = "received";
    private static final long MAX_MICROS = TimeUnit.MINUTES.toMicros(5);

    private final Path program;
    private final Path folder;

    private ImageMagick(Path program, Path folder) {
        this.program = program;
        this.folder = folder;
    }

    /**
     * Uses {@code folder} for its files, and creates it.
     *
     * @throws MissingToolException when ImageMagick is not installed
     */
    public static ImageMagick in(Path folder) throws IOException, MissingToolException {
        Optional<Path> current = ExternalProgram.MAGICK.find();
        return of(current.isPresent() ? current.get() : ExternalProgram.CONVERT.require(), folder);
    }

    static ImageMagick of(Path program, Path folder) throws IOException, MissingToolException {
        if (!version(program).contains("Version: ImageMagick")) {
            throw new MissingToolException(
                    program + " is not ImageMagick (apt-get install imagemagick)");
        }
        return new ImageMagick(program, Files.createDirectories(folder).toAbsolutePath());
    }

    /** The version text, needed because GraphicsMagick and others also install {@code convert}. */
    private static String version(Path program) throws IOException {
        Process process =
                new ProcessBuilder(program.toString(), "-version")
                        .redirectErrorStream(true)
                        .start();
        process.getOutputStream().close();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    /**
     * Encodes pictures one after the other; returns the times in microseconds. The files of the
     * last one stay in the folder.
     */
    public Histogram measure(int count, Supplier<byte[]> pictures) throws IOException {
        Histogram times = new Histogram(MAX_MICROS, 3);
        for (int i = 0; i < count; i++) {
            times.recordValue(Math.min(MAX_MICROS, encode(pictures.get()).toNanos() / 1_000));
        }
        return times;
    }

    private Duration encode(byte[] picture) throws IOException {
        Files.write(folder.resolve(RECEIVED), picture);
        long started = System.nanoTime();
        Programs.run(
                "ImageMagick",
                new ProcessBuilder(command()).directory(folder.toFile()).redirectErrorStream(true));
        return Duration.ofNanos(System.nanoTime() - started);
    }

    private List<String> command() {
        List<String> command = new ArrayList<>(List.of(program.toString(), RECEIVED));
        command.addAll(SETTINGS);
        for (int width : WIDTHS) {
            // The ">" prevents smaller pictures from being enlarged.
            command.addAll(List.of("-resize", width + "x>"));
            command.addAll(List.of("-write", width + ".webp", "-write", width + ".jpeg"));
        }
        command.add("null:");
        return command;
    }
}
