package com.rechain.dao.perf.capacity;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.rechain.dao.perf.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads and writes measured demands as JSON. */
final class DemandFiles {

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                    .build();

    private DemandFiles() {}

    /**
     * @param command the command that measures them
     * @throws UsageException when the file is missing or incomplete
     */
    static <T> T read(Path file, Class<T> type, String command) {
        if (!Files.isRegularFile(file)) {
            throw new UsageException("%s is missing: %s creates it.".formatted(file, command));
        }
        try {
            return JSON.readValue(file.toFile(), type);
        } catch (IOException _) {
            throw new UsageException(
                    "%s is incomplete or damaged: %s creates it again.".formatted(file, command));
        }
    }

    static void write(Path file, Object demands) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, JSON.writeValueAsString(demands) + "\n");
    }
}
