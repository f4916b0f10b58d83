package com.rechain.dao.e2e.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The routes in {@code contracts/openapi}. */
public final class ContractRoutes {
    /** The beginning of almost all paths. The table leaves it out. */
    static final String PREFIX = "/api/v1";

    private static final ObjectMapper YAML = new YAMLMapper();
    private static final Set<String> METHODS = Set.of("get", "put", "post", "patch", "delete");

    private ContractRoutes() {}

    /** All routes as the table names them, each with whether it needs an access token. */
    public static Map<String, Boolean> read() {
        Map<String, Boolean> routes = new TreeMap<>();
        for (Path contract : contracts()) {
            for (Map.Entry<String, JsonNode> path : paths(contract).properties()) {
                String name = path.getKey().replaceFirst("^" + PREFIX + "(?=/)", "");
                for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
                    if (METHODS.contains(operation.getKey())) {
                        routes.put(
                                operation.getKey().toUpperCase(Locale.ROOT) + " " + name,
                                !operation.getValue().path("security").isEmpty());
                    }
                }
            }
        }
        return routes;
    }

    private static List<Path> contracts() {
        try (Stream<Path> files = Files.list(DaoRoot.path().resolve("contracts/openapi"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode paths(Path contract) {
        try {
            return YAML.readTree(contract.toFile()).path("paths");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
