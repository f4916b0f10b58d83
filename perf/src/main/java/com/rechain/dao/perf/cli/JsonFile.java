package com.rechain.dao.perf.cli;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Reads and writes the JSON files of results. */
public final class JsonFile {
    private static final ObjectMapper JSON =
            JsonMapper.builder()
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .build();

    private JsonFile() {}

    /**
     * Reads a file in which fields may be missing.
     *
     * @param problem the text after the file name in the {@link UsageException} for a missing or
     *     damaged file
     */
    public static <T> T read(Path file, Class<T> type, String problem) {
        return read(file, JSON.readerFor(type), problem);
    }

    /** Like {@link #read(Path, Class, String)}, but requires every field. */
    public static <T> T readComplete(Path file, Class<T> type, String problem) {
        ObjectReader strict =
                JSON.readerFor(type)
                        .with(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                        .with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
        return read(file, strict, problem);
    }

    /** Replaces the file atomically, so that readers never see half of it. */
    public static void write(Path file, Object value) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Path unfinished = file.resolveSibling(file.getFileName() + ".part");
        Files.writeString(unfinished, JSON.writeValueAsString(value) + "\n");
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static <T> T read(Path file, ObjectReader reader, String problem) {
        try {
            T value = reader.readValue(file.toFile());
            if (value == null) {
                throw new IOException("It contains only null");
            }
            return value;
        } catch (IOException e) {
            String cause = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new UsageException("%s %s. %s".formatted(file, problem, cause));
        }
    }
}
