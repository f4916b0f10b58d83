package com.rechain.dao.devstack.fleet;

import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * The AOT cache of a built service: loaded classes and method profiles of an earlier run, which
 * make a JVM start faster. The JVM only accepts a cache for the same options, JDK and jars, so the
 * file name contains a hash of them.
 */
public final class AotCache {
    private static final int DIGEST_LENGTH = 16;

    private final Path folder;
    private final ServiceName service;
    private final Path file;

    private AotCache(Path folder, ServiceName service, Path file) {
        this.folder = folder;
        this.service = service;
        this.file = file;
    }

    /** Stores {@code newCache} as the cache of a service in its current build. */
    public static void store(Path root, ServiceName service, AotCacheKind training, Path newCache) {
        ServiceJvm.cache(root, service, training).replaceBy(newCache);
    }

    /** Whether every service has a cache for its current build. */
    public static boolean existsForAll(Path root, AotCacheKind training) {
        return Stream.of(ServiceName.values())
                .allMatch(service -> ServiceJvm.cache(root, service, training).exists());
    }

    /**
     * @param root the repository, which contains the built services
     * @param options options of the JVM
     */
    static AotCache of(
            Path root, ServiceName service, AotCacheKind training, List<String> options) {
        Path folder = training.folder(root);
        String identity =
                String.join("\n", System.getProperty("java.vm.version"), String.join("\n", options))
                        + "\n"
                        + jars(service.jar(root));
        return new AotCache(
                folder, service, folder.resolve(service.text() + "-" + digest(identity) + ".aot"));
    }

    Path file() {
        return file;
    }

    boolean exists() {
        return Files.exists(file);
    }

    /** Stores a new cache and deletes the caches of earlier builds. */
    void replaceBy(Path newCache) {
        try {
            Files.createDirectories(folder);
            try (Stream<Path> files = Files.list(folder)) {
                for (Path old : files.filter(this::isOfThisService).toList()) {
                    Files.delete(old);
                }
            }
            Files.move(newCache, file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isOfThisService(Path path) {
        return path.getFileName().toString().startsWith(service.text() + "-");
    }

    /** Each jar with its size and time stamp, which the JVM compares too. */
    private static String jars(Path runner) {
        try (Stream<Path> libraries = Files.list(runner.resolveSibling("lib"))) {
            StringBuilder text = new StringBuilder();
            for (Path jar : Stream.concat(Stream.of(runner), libraries.sorted()).toList()) {
                text.append(jar.getFileName())
                        .append(' ')
                        .append(Files.size(jar))
                        .append(' ')
                        .append(Files.getLastModifiedTime(jar).toMillis())
                        .append('\n');
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String digest(String text) {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256")
                            .digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash).substring(0, DIGEST_LENGTH);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
