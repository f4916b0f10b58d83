package com.rechain.dao.media.processing.picture.pool;

import com.luciad.imageio.webp.WebPWriteParam;
import com.rechain.dao.media.processing.picture.worker.PictureWorker;
import java.io.File;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command that starts a {@link PictureWorker}: a small JVM with nothing but its classes. */
final class WorkerCommand {
    private static final List<String> OPTIONS =
            List.of(
                    "-Xms8m",
                    "-Xmx320m",
                    "-Xss512k",
                    "-XX:+UseSerialGC",
                    "-XX:ReservedCodeCacheSize=32m",
                    "-XX:MinHeapFreeRatio=10",
                    "-XX:MaxHeapFreeRatio=20",
                    "-XX:+ExitOnOutOfMemoryError",
                    // The worker must not write files.
                    "-XX:-UsePerfData",
                    "-XX:+SuppressFatalErrorMessage",
                    // Keeps JVM logs off stdout, which carries the protocol.
                    "-Xlog:disable",
                    "-Xlog:all=error:stderr",
                    "-Djava.awt.headless=true",
                    "--enable-native-access=ALL-UNNAMED");

    private WorkerCommand() {}

    static ProcessBuilder builder(DecoderSettings settings) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(List.of("-cp", classPath(), PictureWorker.class.getName()));
        command.add(Integer.toString(settings.megabytes()));
        if (!settings.usesVips()) {
            command.add(PictureWorker.WITHOUT_LIBVIPS);
        }
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        // Keeps the service's passwords, which are in its environment, from the worker.
        builder.environment().clear();
        // Keeps libvips from writing warnings about pictures to the log of the service.
        builder.environment().put("VIPS_WARNING", "0");
        builder.environment().put("MALLOC_ARENA_MAX", "2");
        return builder;
    }

    /** The jars or folders that the classes of the worker were loaded from. */
    private static String classPath() {
        return Stream.of(PictureWorker.class, WebPWriteParam.class)
                .map(WorkerCommand::source)
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String source(Class<?> type) {
        URL source = type.getProtectionDomain().getCodeSource().getLocation();
        try {
            boolean isInJar = source.getProtocol().equals("jar");
            URL file =
                    isInJar ? ((JarURLConnection) source.openConnection()).getJarFileURL() : source;
            return Path.of(file.toURI()).toString();
        } catch (java.io.IOException | URISyntaxException e) {
            throw new IllegalStateException("Failed to find the file of " + type, e);
        }
    }
}
