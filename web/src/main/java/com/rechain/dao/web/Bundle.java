package com.rechain.dao.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The files that esbuild has made, and which of them need each other. */
final class Bundle {
    /** The ending of files that lead from a place in a script to the line in our sources. */
    static final String SOURCE_MAP = ".map";

    private final Path module;
    private final String site;
    private final JsonNode outputs;
    private final Map<String, String> bySource = new TreeMap<>();

    private Bundle(Path module, String site, JsonNode outputs) {
        this.module = module;
        this.site = site;
        this.outputs = outputs;
        for (Map.Entry<String, JsonNode> output : outputs.properties()) {
            String source = output.getValue().path("entryPoint").asText();
            if (!source.isEmpty()) {
                bySource.put(source, output.getKey());
            }
        }
    }

    /** Bundles the sources in {@code module} into {@code site}. */
    static Bundle of(Path module, Path site, Packages packages, String version)
            throws IOException, InterruptedException {
        Path description = module.resolve("target/esbuild.json");
        List<String> command = new ArrayList<>(Files.readAllLines(module.resolve("esbuild.args")));
        command.addAll(
                List.of(
                        "--minify",
                        "--sourcemap=external",
                        "--sources-content=false",
                        "--define:DEV=false",
                        "--define:VERSION=\"" + version + '"',
                        "--outdir=" + site,
                        "--metafile=" + description));
        packages.bundle(module, command);
        JsonNode outputs = new ObjectMapper().readTree(description.toFile()).path("outputs");
        return new Bundle(module, module.relativize(site).toString(), outputs);
    }

    /** The address of what was made of {@code source}, such as {@code /assets/main-X.js}. */
    String address(String source) {
        return fileOf(source).substring(site.length());
    }

    /** The addresses of all files for browsers, in order. */
    List<String> addresses() {
        return outputs.properties().stream()
                .map(output -> output.getKey().substring(site.length()))
                .filter(address -> !address.endsWith(SOURCE_MAP))
                .sorted()
                .toList();
    }

    /** The addresses of all files that {@code source} cannot run without, except its own. */
    List<String> neededBy(String source) {
        return needed(List.of(source)).stream()
                .map(file -> module.relativize(file).toString().substring(site.length()))
                .filter(address -> !address.equals(address(source)))
                .sorted()
                .toList();
    }

    /** The sources that have a file of their own. */
    Set<String> sources() {
        return bySource.keySet();
    }

    /** The files that a page must load before it can run {@code sources}. */
    Set<Path> needed(Iterable<String> sources) {
        Set<String> files = new HashSet<>();
        sources.forEach(source -> addNeeded(fileOf(source), files));
        Set<Path> paths = new HashSet<>();
        files.forEach(file -> paths.add(module.resolve(file)));
        return paths;
    }

    private void addNeeded(String file, Set<String> all) {
        if (!all.add(file)) {
            return;
        }
        for (JsonNode imported : outputs.path(file).path("imports")) {
            if (imported.path("kind").asText().equals("import-statement")) {
                addNeeded(imported.path("path").asText(), all);
            }
        }
    }

    private String fileOf(String source) {
        String file = bySource.get(source);
        if (file == null) {
            throw new IllegalArgumentException("esbuild has made no file of " + source);
        }
        return file;
    }
}
