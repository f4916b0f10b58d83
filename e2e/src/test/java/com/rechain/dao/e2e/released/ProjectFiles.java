package com.rechain.dao.e2e.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds and reads files of the repository. */
public final class ProjectFiles {
    public static final Path ROOT = DaoRoot.path();
    public static final Path CONTRACTS = ROOT.resolve("contracts");

    /** The schemas of the chart's values, by their names in the folder of a release. */
    static final Map<String, Path> CHART =
            Map.of(
                    "values.schema.json",
                    ROOT.resolve("helm/rechain-dao/values.schema.json"),
                    "dao-service.schema.json",
                    ROOT.resolve("helm/rechain-dao/charts/dao-service/values.schema.json"));

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectMapper YAML = new YAMLMapper();

    private ProjectFiles() {}

    public static List<Path> list(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The files below a folder whose names end with {@code ending}; none if it does not exist. */
    public static List<Path> below(Path folder, String ending) {
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .filter(Files::isRegularFile)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads JSON or YAML. */
    public static JsonNode tree(Path file) {
        try {
            return (file.toString().endsWith(".json") ? JSON : YAML)
                    .readTree(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
