package com.rechain.dao.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.e2e.released.SchemaCompatibility.Direction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The API, events, chart values and migrations are compatible with all released versions. */
class ReleasedContractsTest {
    @ParameterizedTest
    @MethodSource(Release.ALL)
    void everyRouteIsCompatible(Release release) {
        List<String> breaches = new ArrayList<>();
        for (Path file : release.files("openapi")) {
            JsonNode before = ProjectFiles.tree(file);
            assertThat(before.path("paths")).as("routes in %s", file).isNotEmpty();
            Path now =
                    ProjectFiles.CONTRACTS
                            .resolve("openapi")
                            .resolve(file.getFileName().toString());
            if (Files.exists(now)) {
                breaches.addAll(new ApiCompatibility(before, ProjectFiles.tree(now)).breaches());
            } else {
                breaches.add(file.getFileName() + ": missing");
            }
        }

        release.assertKept("openapi", breaches);
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void everyEventIsCompatible(Release release) {
        List<String> breaches = new ArrayList<>();
        for (Path file : release.files("events")) {
            Path now =
                    ProjectFiles.CONTRACTS.resolve("events").resolve(file.getFileName().toString());
            if (Files.exists(now)) {
                breaches.addAll(compare(Direction.READ, file, now));
                // Events that were sent long ago are still read.
                breaches.addAll(compare(Direction.WRITTEN, file, now));
            } else {
                breaches.add(name(file) + ": missing");
            }
        }

        release.assertKept("events", breaches);
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void theChartAcceptsOldValues(Release release) {
        Path folder = release.folder().resolve("chart");
        List<String> breaches = new ArrayList<>();
        ProjectFiles.CHART.forEach((name, now) ->
                breaches.addAll(compare(Direction.WRITTEN, folder.resolve(name), now)));

        release.assertKept("chart", breaches);
    }

    /** Flyway refuses to start on a database whose migrations differ from the files. */
    @ParameterizedTest
    @MethodSource(Release.ALL)
    void noMigrationHasChanged(Release release) throws NoSuchAlgorithmException {
        assertThat(release.missing("migrations.txt", Migrations.all()))
                .as("migrations of %s that were edited or removed", release)
                .isEmpty();
    }

    /** The tests of {@code data} and {@code backup} read it. */
    @ParameterizedTest
    @MethodSource(Release.ALL)
    void dataOfTheReleaseIsKept(Release release) {
        Path all = ProjectFiles.ROOT.resolve("e2e/src/test/resources/released");
        // It was released before there were backups.
        String data = release.commit().equals("ce490cf") ? "users.sql.gz" : "backup.zip";

        assertThat(all.resolve(release.commit()).resolve(data)).isNotEmptyFile();
    }

    private static List<String> compare(Direction direction, Path was, Path is) {
        JsonNode before = ProjectFiles.tree(was);
        JsonNode now = ProjectFiles.tree(is);
        assertThat(before.path("properties")).as("fields in %s", was).isNotEmpty();
        return new SchemaCompatibility(before, now, direction).breaches(name(was), before, now);
    }

    private static String name(Path schema) {
        return schema.getFileName().toString().replace(".schema.json", "");
    }
}
