package com.rechain.dao.backup.archive;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.backup.BackupException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Map;

/**
 * The first entry of a backup, which describes its contents.
 *
 * @param format the version of this format
 * @param takenAt the moment of the snapshots, as the databases' clocks show it
 * @param schemas the schemas by name
 * @param files whether it contains the uploaded files
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Manifest(int format, String takenAt, Map<String, Schema> schemas, boolean files) {
    static final String NAME = "manifest.json";

    private static final int FORMAT = 1;
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * The origin of one schema.
     *
     * @param server the kind of database server, such as {@code MySQL}
     * @param migration the latest migration that was applied
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Schema(String server, String migration) {}

    public static Manifest of(Instant takenAt, Map<String, Schema> schemas, boolean files) {
        return new Manifest(FORMAT, takenAt.toString(), schemas, files);
    }

    byte[] write() {
        try {
            return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Manifest read(byte[] json) throws IOException {
        Manifest manifest = JSON.readValue(json, Manifest.class);
        if (manifest.format() > FORMAT) {
            throw new BackupException(
                    "This backup was made by a later version of REChain DAO. Restore it with that"
                            + " version.");
        }
        return manifest;
    }
}
