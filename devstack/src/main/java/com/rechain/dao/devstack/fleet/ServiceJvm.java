package com.rechain.dao.devstack.fleet;

import com.rechain.dao.devstack.binaries.JarFiles;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.process.QuickJvm;
import com.rechain.dao.services.ServiceName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The command that starts a service, with options for several JVMs on a small machine. */
final class ServiceJvm {
    private static final List<String> OPTIONS =
            List.of(
                    "-Xms64m",
                    "-Xmx192m",
                    "-XX:+UseSerialGC",
                    "-XX:+UseCompactObjectHeaders",
                    "-XX:+ExitOnOutOfMemoryError",
                    // As in docker/java.options: keeps CPU-specific code out of the cache.
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-AOTAdapterCaching",
                    // As in docker/java.options: keeps C2 from compiling most startup code.
                    "-XX:Tier2InvokeNotifyFreqLog=14",
                    "-XX:Tier2BackedgeNotifyFreqLog=18",
                    "-Djava.util.logging.manager=org.jboss.logmanager.LogManager",
                    "--add-opens=java.base/java.lang=ALL-UNNAMED",
                    // Silences warnings about third-party libraries.
                    "--sun-misc-unsafe-memory-access=allow",
                    "--enable-native-access=ALL-UNNAMED");

    /** Other systems reject the first option. These options do not affect AOT caches. */
    private static final List<String> LINUX_OPTIONS =
            List.of("-XX:+UseTransparentHugePages", "-Xlog:pagesize=off");

    private final FleetSettings settings;

    ServiceJvm(FleetSettings settings) {
        this.settings = settings;
    }

    /** The AOT cache for the current build of a service. */
    static AotCache cache(Path root, ServiceName service, AotCacheKind training) {
        return AotCache.of(root, service, training, OPTIONS);
    }

    /** The file to which a training run writes its cache. */
    static Path trainingOutput(Path state, ServiceName service) {
        return state.toAbsolutePath().resolve(service.text() + ".aot");
    }

    List<String> command(ServiceName service) {
        Path jar = service.jar(settings.root());
        if (Files.notExists(jar)) {
            throw new LaunchException(
                    "%s is not built: %s is missing. ./dao up builds it."
                            .formatted(service.text(), jar));
        }
        JarFiles.require(
                service.text(),
                JarFiles.withLibraries(jar),
                "Delete the folder %s, and ./dao up builds it again.".formatted(jar.getParent()));
        return Stream.of(
                        Stream.of(Path.of(System.getProperty("java.home"), "bin", "java")),
                        OPTIONS.stream(),
                        optionsOn(System.getProperty("os.name")).stream(),
                        settings.isShortRun(service)
                                ? QuickJvm.OPTIONS.stream()
                                : Stream.<String>empty(),
                        // The last -Xmx wins.
                        settings.heap(service).map("-Xmx"::concat).stream(),
                        aotOption(service).stream(),
                        Stream.of("-jar", jar))
                .flatMap(part -> part)
                .map(Object::toString)
                .toList();
    }

    static List<String> optionsOn(String system) {
        return system.equals("Linux") ? LINUX_OPTIONS : List.of();
    }

    /** The kinds of AOT cache that a service can use, best first. */
    private Stream<AotCacheKind> usableTrainings(ServiceName service) {
        return settings.isShortRun(service)
                ? Stream.of(AotCacheKind.FULL, AotCacheKind.SHORT)
                : Stream.of(AotCacheKind.FULL);
    }

    private Optional<String> aotOption(ServiceName service) {
        return switch (settings.aot()) {
            case USE ->
                    usableTrainings(service)
                            .map(training -> cache(settings.root(), service, training))
                            .filter(AotCache::exists)
                            .findFirst()
                            .map(cache -> "-XX:AOTCache=" + cache.file());
            case TRAIN ->
                    Optional.of("-XX:AOTCacheOutput=" + trainingOutput(settings.state(), service));
            case OFF -> Optional.empty();
        };
    }
}
