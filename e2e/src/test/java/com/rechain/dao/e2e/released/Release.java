package com.rechain.dao.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A released version: the files in {@code contracts/released/<commit>.zip}. A part that is missing
 * or empty fails the test that asks for it, because a comparison with nothing always passes.
 *
 * @param folder the root of the ZIP file
 */
public record Release(String commit, Path folder) {
    /** For {@code @MethodSource}. */
    static final String ALL = "com.rechain.dao.e2e.released.Release#all";

    private static final Path FOLDER = ProjectFiles.CONTRACTS.resolve("released");
    private static final List<Release> OPENED =
            ProjectFiles.below(FOLDER, ".zip").stream().sorted().map(Release::open).toList();

    static List<Release> all() {
        return OPENED;
    }

    public static Release of(String commit) {
        return OPENED.stream()
                .filter(release -> release.commit.equals(commit))
                .findFirst()
                .orElseThrow();
    }

    private static Release open(Path zip) {
        try {
            return new Release(
                    zip.getFileName().toString().replace(".zip", ""),
                    FileSystems.newFileSystem(zip).getPath("/"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The files in a folder of this release. */
    public List<Path> files(String part) {
        assertThat(folder.resolve(part)).isNotEmptyDirectory();
        return ProjectFiles.list(folder.resolve(part));
    }

    List<String> lines(String list) {
        assertThat(folder.resolve(list)).isNotEmptyFile();
        return ProjectFiles.text(folder.resolve(list)).lines().toList();
    }

    /** The lines of a list that are not in {@code now}. */
    List<String> missing(String list, Set<String> now) {
        return lines(list).stream().filter(line -> !now.contains(line)).toList();
    }

    /**
     * Fails if there are incompatible changes, except those with a reason in the corrections.yaml
     * of this release. Also fails if a reason there is not needed.
     */
    void assertKept(String subject, List<String> breaches) {
        List<String> open = new ArrayList<>(breaches);
        List<String> unused = new ArrayList<>();
        for (Map.Entry<String, JsonNode> correction : corrections(subject)) {
            String place = correction.getKey();
            if (!open.removeIf(breach -> breach.equals(place) || breach.startsWith(place + ":"))) {
                unused.add(place);
            }
        }
        assertThat(open).as("%s of %s: missing or stricter now", subject, commit()).isEmpty();
        assertThat(unused).as("corrections of %s that are not needed", commit()).isEmpty();
    }

    private Set<Map.Entry<String, JsonNode>> corrections(String subject) {
        Path file = FOLDER.resolve(commit + ".corrections.yaml");
        return Files.exists(file) ? ProjectFiles.tree(file).path(subject).properties() : Set.of();
    }

    @Override
    public String toString() {
        return commit();
    }
}
