package com.rechain.dao.tally.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs that were written against a release still compile, link and give the same answers. */
class ReleasedJarsTest {
    private static final String COMMITS = "com.rechain.dao.tally.released.Jars#commits";

    /**
     * Only these releases were contradicted by a later one. No other can have an accepted break.
     */
    private static final Set<String> CONTRADICTED = Set.of("ce490cf", "18f8414d", "685fd273");

    private static final Pattern INTERNAL =
            Pattern.compile("com\\.rechain\\.(?!dao\\.tally\\.api\\.)");

    @TempDir Path folder;

    @ParameterizedTest
    @MethodSource(COMMITS)
    void noReleasedTypeHasChanged(String commit) throws IOException {
        List<Path> today = new ArrayList<>();
        for (Path module : Jars.today()) {
            today.add(Jars.asJar(module, folder));
        }

        assertThat(Breaks.between(commit, Jars.released(commit, folder), today))
                .containsExactlyInAnyOrderElementsOf(contradictions(commit));
    }

    @ParameterizedTest
    @MethodSource(COMMITS)
    void theSampleProgramAnswersAsWithItsRelease(String commit) throws Exception {
        Path source = Path.of("src/test/samples", commit, "Sample.java");
        List<Path> released = withLibraries(List.of(Jars.released(commit, folder)));
        List<Path> today = withLibraries(Jars.today());
        Path oldBinary = Jars.compile(source, released, folder);
        Object expected = Jars.runSample(oldBinary, released);

        assertThat(expected.toString()).contains("SUCCEEDED");
        assertThat(Jars.runSample(oldBinary, today)).as("not compiled again").isEqualTo(expected);
        assertThat(Jars.runSample(Jars.compile(source, today, folder), today))
                .as("compiled again")
                .isEqualTo(expected);
        if (!Jars.BEFORE_THE_API.contains(commit)) {
            assertThat(source).content().doesNotContainPattern(INTERNAL);
        }
    }

    private static List<Path> withLibraries(List<Path> tally) {
        return Stream.concat(tally.stream(), Jars.libraries().stream()).toList();
    }

    private static List<String> contradictions(String commit) throws IOException {
        return Files.readAllLines(Jars.RELEASES.resolve("tally-differences.txt")).stream()
                .filter(line -> CONTRADICTED.contains(commit) && line.startsWith(commit + " "))
                .map(line -> line.substring(commit.length() + 1))
                .toList();
    }
}
