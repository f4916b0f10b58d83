package com.rechain.dao.devstack.binaries;

import com.rechain.dao.devstack.launch.LaunchException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that a Java program has all of its jar files. A JVM silently skips missing and damaged
 * ones, and the program may then run without ever being ready.
 */
public final class JarFiles {
    private static final String REDOWNLOAD_ADVICE =
            "Delete them and the folder devstack/target, and ./dao up downloads them again.";

    private static final int MAX_NAMES_SHOWN = 3;

    /** Size of the ZIP end record, which a truncated jar lacks. */
    private static final int END_SIZE = 22;

    private static final int END_SIGNATURE = 0x06054b50;

    private JarFiles() {}

    /**
     * Throws if any of the files is missing or damaged, and names those files.
     *
     * @param remedy a sentence that tells the user how to fix it
     */
    public static void require(String program, List<Path> files, String remedy) {
        List<Path> unusable = files.stream().filter(file -> !isIntact(file)).toList();
        if (unusable.isEmpty()) {
            return;
        }
        String names =
                unusable.stream()
                        .limit(MAX_NAMES_SHOWN)
                        .map(Path::toString)
                        .collect(Collectors.joining(", "));
        String others =
                unusable.size() > MAX_NAMES_SHOWN
                        ? " and %d more".formatted(unusable.size() - MAX_NAMES_SHOWN)
                        : "";
        throw new LaunchException(
                "%s cannot start, because files are missing or damaged: %s%s. %s"
                        .formatted(program, names, others, remedy));
    }

    /**
     * Reads a class path that the build of {@code module} has written to a resource, and checks its
     * jars. Errors call the program by {@code process} and {@code title}.
     */
    public static String checkedClassPath(
            String resource, String module, String process, String title) {
        try (InputStream in = JarFiles.class.getClassLoader().getResourceAsStream(resource)) {
            if (in == null) {
                throw new LaunchException(
                        "The class path of %s is missing; build the module %s."
                                .formatted(title, module));
            }
            String classPath = new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
            List<Path> jars = Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
            require(process, jars, REDOWNLOAD_ADVICE);
            return classPath;
        } catch (IOException e) {
            throw new LaunchException("Failed to read the class path of %s.".formatted(title), e);
        }
    }

    /** A jar and the libraries on its manifest's class path. */
    public static List<Path> withLibraries(Path runner) {
        List<Path> files = new ArrayList<>(List.of(runner));
        try (JarFile jar = new JarFile(runner.toFile())) {
            Manifest manifest = jar.getManifest();
            String libraries =
                    manifest == null
                            ? null
                            : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            if (libraries != null && !libraries.isBlank()) {
                Stream.of(libraries.strip().split("\\s+"))
                        .map(runner::resolveSibling)
                        .forEach(files::add);
            }
        } catch (IOException _) {
            // The jar itself is missing or damaged, which the check reports.
        }
        return files;
    }

    private static boolean isIntact(Path path) {
        if (Files.isDirectory(path)) {
            return true;
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            if (file.length() < END_SIZE) {
                return false;
            }
            byte[] end = new byte[END_SIZE];
            file.seek(file.length() - END_SIZE);
            file.readFully(end);
            int signature = ByteBuffer.wrap(end).order(ByteOrder.LITTLE_ENDIAN).getInt();
            return signature == END_SIGNATURE || opens(path);
        } catch (IOException _) {
            return false;
        }
    }

    /** A slower check, only needed for the few jars that end with a ZIP comment. */
    private static boolean opens(Path path) {
        try (JarFile _ = new JarFile(path.toFile())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
