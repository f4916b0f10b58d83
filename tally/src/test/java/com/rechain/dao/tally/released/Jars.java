package com.rechain.dao.tally.released;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.verify.VerifyMain;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Finds, unpacks and compiles the classes that the tests of releases compare. */
final class Jars {
    static final Path RELEASES = Path.of("../contracts/released");
    static final String API = "com.rechain.dao.tally.api";

    /**
     * These releases promised every public type. Later ones promise only the package {@code api}.
     */
    static final Set<String> BEFORE_THE_API = Set.of("ce490cf", "18f8414d", "685fd273", "84c56053");

    private Jars() {}

    /** The commit of every release. Each must have a jar and a sample program. */
    static List<String> commits() throws IOException {
        try (Stream<Path> files = Files.list(RELEASES)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".zip"))
                    .map(name -> name.replace(".zip", ""))
                    .sorted()
                    .toList();
        }
    }

    static Path released(String commit, Path folder) throws IOException {
        Path jar = folder.resolve(commit + ".jar");
        Path packed = RELEASES.resolve(commit + ".tally.jar.gz");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(packed))) {
            Files.copy(in, jar);
        }
        return jar;
    }

    /** The jars or class folders of today's four modules. */
    static List<Path> today() {
        return Stream.of(Rules.class, MerkleTree.class, Address.class, VerifyMain.class)
                .map(Jars::location)
                .toList();
    }

    /** The class path of the tests without today's modules. */
    static List<Path> libraries() {
        List<Path> today = today();
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .filter(entry -> !today.contains(entry))
                .toList();
    }

    /** The jar itself, or a new jar in {@code folder} with the content of a class folder. */
    static Path asJar(Path classes, Path folder) throws IOException {
        if (!Files.isDirectory(classes)) {
            return classes;
        }
        Path jar = Files.createTempDirectory(folder, "jar").resolve("classes.jar");
        run("jar", "-c0f", jar.toString(), "-C", classes.toString(), ".");
        return jar;
    }

    /** Compiles one source file into a new folder below {@code folder}, and returns that. */
    static Path compile(Path source, List<Path> classPath, Path folder) throws IOException {
        Path classes = Files.createTempDirectory(folder, "classes");
        String path =
                classPath.stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        run("javac", "-proc:none", "-cp", path, "-d", classes.toString(), source.toString());
        return classes;
    }

    /** Runs the compiled class {@code Sample} with nothing but this class path. */
    static Object runSample(Path sample, List<Path> classPath) throws Exception {
        List<URL> urls = new ArrayList<>(List.of(sample.toUri().toURL()));
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(
                        urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            return loader.loadClass("Sample").getMethod("run").invoke(null);
        }
    }

    private static void run(String tool, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        if (ToolProvider.findFirst(tool).orElseThrow().run(writer, writer, arguments) != 0) {
            throw new AssertionError(tool + " failed: " + output);
        }
    }

    private static Path location(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                    .normalize();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
