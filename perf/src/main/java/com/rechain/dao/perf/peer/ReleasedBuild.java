package com.rechain.dao.perf.peer;

import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A built checkout of the last release, as the baseline for the current build.
 *
 * @param caches its AOT cache files, which the current devstack would look for under other names
 */
public record ReleasedBuild(Path folder, Map<ServiceName, Path> caches) {
    public static final String COMMIT = "84c56053";

    private static final String FOLDER_VARIABLE = "DAO_PERF_RELEASED";

    /**
     * The checkout that {@code DAO_PERF_RELEASED} names.
     *
     * @throws MissingToolException when there is none, or it has no AOT caches
     */
    public static ReleasedBuild require() throws MissingToolException, IOException {
        String folder = System.getenv(FOLDER_VARIABLE);
        if (folder == null) {
            throw missing();
        }
        return in(Path.of(folder).toAbsolutePath());
    }

    static ReleasedBuild in(Path folder) throws MissingToolException, IOException {
        Path trained = folder.resolve(".dao/aot");
        if (Files.notExists(trained)) {
            throw missing();
        }
        Map<ServiceName, Path> caches = new EnumMap<>(ServiceName.class);
        // The decoders of media-service would inherit the option, and cannot use its cache.
        for (ServiceName service : EnumSet.complementOf(EnumSet.of(ServiceName.MEDIA_SERVICE))) {
            try (Stream<Path> files = Files.list(trained)) {
                caches.put(
                        service,
                        files.filter(file ->
                                        file.getFileName()
                                                .toString()
                                                .startsWith(service.text() + "-"))
                                .findAny()
                                .orElseThrow(ReleasedBuild::missing));
            }
        }
        return new ReleasedBuild(folder, caches);
    }

    /** Changes the settings so that the services use the release's AOT caches. */
    public FleetSettings asReleased(FleetSettings settings) {
        FleetSettings changed = settings;

        for (Map.Entry<ServiceName, Path> cache : caches.entrySet()) {
            changed =
                    changed.withJvmOption(
                            cache.getKey(), "-XX:AOTCache=\"" + cache.getValue() + "\"");
        }
        return changed;
    }

    private static MissingToolException missing() {
        return new MissingToolException(
                "%s names no trained release (check out %s in another folder, and run ./dao train there)"
                        .formatted(FOLDER_VARIABLE, COMMIT));
    }
}
