package com.rechain.dao.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.e2e.released.SchemaCompatibility.Direction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The API, events, chart values and migrations are compatible with all released versions. */
class ReleasedContractsTest {
    /** These declared every enum closed. Later releases get no exceptions. */
    private static final Set<String> BEFORE_OPEN_ENUMS =
            Set.of("ce490cf", "18f8414d", "685fd273", "84c56053");

    private final JsonNode addedValues =
            ProjectFiles.tree(ProjectFiles.CONTRACTS.resolve("released/added-enum-values.yaml"));
    private final Map<String, AddedValues> addedByContract = new HashMap<>();

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void everyRouteIsCompatible(Release release) {
        release.assertKept("openapi", routeBreaches(release));
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void everyEventIsCompatible(Release release) {
        release.assertKept("events", eventBreaches(release));
    }

    @Test
    void everyListedEnumValueIsNewToARelease() {
        for (Release release : Release.all()) {
            routeBreaches(release);
            eventBreaches(release);
        }

        assertThat(addedByContract.keySet()).containsAll(addedValues::fieldNames);
        addedByContract.forEach((name, added) -> assertThat(added.unused()).as(name).isEmpty());
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void theChartAcceptsOldValues(Release release) {
        Path folder = release.folder().resolve("chart");
        List<String> breaches = new ArrayList<>();
        ProjectFiles.CHART.forEach((name, now) ->
                breaches.addAll(
                        compare(Direction.WRITTEN, folder.resolve(name), now, AddedValues.NONE)));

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

    private List<String> routeBreaches(Release release) {
        List<String> breaches = new ArrayList<>();
        for (Path file : release.files("openapi")) {
            JsonNode before = ProjectFiles.tree(file);
            assertThat(before.path("paths")).as("routes in %s", file).isNotEmpty();
            Path now =
                    ProjectFiles.CONTRACTS
                            .resolve("openapi")
                            .resolve(file.getFileName().toString());
            if (Files.exists(now)) {
                AddedValues added = addedSince(release, now);
                breaches.addAll(
                        new ApiCompatibility(before, ProjectFiles.tree(now), added).breaches());
            } else {
                breaches.add(file.getFileName() + ": missing");
            }
        }
        return breaches;
    }

    private List<String> eventBreaches(Release release) {
        List<String> breaches = new ArrayList<>();
        for (Path file : release.files("events")) {
            Path now =
                    ProjectFiles.CONTRACTS.resolve("events").resolve(file.getFileName().toString());
            if (Files.exists(now)) {
                breaches.addAll(compare(Direction.READ, file, now, addedSince(release, now)));
                // Events that were sent long ago are still read.
                breaches.addAll(compare(Direction.WRITTEN, file, now, AddedValues.NONE));
            } else {
                breaches.add(name(file) + ": missing");
            }
        }
        return breaches;
    }

    private AddedValues addedSince(Release release, Path contract) {
        if (!BEFORE_OPEN_ENUMS.contains(release.commit())) {
            return AddedValues.NONE;
        }
        return addedByContract.computeIfAbsent(
                name(contract),
                name -> AddedValues.of(addedValues.path(name), ProjectFiles.tree(contract)));
    }

    private static List<String> compare(Direction direction, Path was, Path is, AddedValues added) {
        JsonNode before = ProjectFiles.tree(was);
        JsonNode now = ProjectFiles.tree(is);
        assertThat(before.path("properties")).as("fields in %s", was).isNotEmpty();
        return new SchemaCompatibility(before, now, direction, added)
                .breaches(name(was), before, now);
    }

    private static String name(Path schema) {
        return schema.getFileName().toString().replace(".schema.json", "").replace(".yaml", "");
    }
}
