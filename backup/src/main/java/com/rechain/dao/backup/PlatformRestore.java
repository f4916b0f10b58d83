package com.rechain.dao.backup;

import com.rechain.dao.backup.RestorePlan.Table;
import com.rechain.dao.backup.archive.ArchiveReader;
import com.rechain.dao.backup.archive.Manifest;
import com.rechain.dao.backup.database.LastBackupTime;
import com.rechain.dao.backup.database.SchemaAccess;
import com.rechain.dao.backup.database.SchemaRequirements;
import com.rechain.dao.backup.database.SchemaRestore;
import com.rechain.dao.backup.event.ConsumerOffsets;
import com.rechain.dao.backup.storage.PendingFile;
import com.rechain.dao.backup.storage.Storage;
import com.rechain.dao.services.Schema;
import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.apache.kafka.common.KafkaException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Restores a backup to a stopped platform. It checks every server before it deletes data, and can
 * be run again after an interruption at any step (ADR 0055).
 */
final class PlatformRestore implements AutoCloseable {
    /** Marked as unfinished first and finished last, so its marker covers the whole restore. */
    private static final Schema FIRST_SCHEMA = Schema.USERS;

    private final Settings settings;
    private final Storage files;
    private final SequencedMap<Schema, SchemaRestore> schemas = new LinkedHashMap<>();

    private boolean deletionStarted;

    PlatformRestore(Settings settings, Storage files) {
        this.settings = settings;
        this.files = files;
    }

    /**
     * Checks the backup and the platform, then restores everything. Returns a summary for the user.
     *
     * @param replace whether existing data may be deleted
     * @throws BackupException with a message that gives the cause and says whether data were
     *     deleted
     */
    String run(ArchiveReader backup, boolean replace) {
        try {
            RestorePlan plan = RestorePlan.of(backup);
            connect(plan.manifest());
            try (ConsumerOffsets offsets =
                    new ConsumerOffsets(settings.kafka(), List.copyOf(schemas.keySet()))) {
                checkServers(plan, offsets, replace);
                copyFiles(plan, backup);
                // Check again, because copying may have taken hours.
                offsets.awaitNoConsumers();
                deleteExistingData(offsets);
            }
            load(plan, backup);
            return "%d schemas and %d files, as of %s"
                    .formatted(plan.schemas().size(), plan.files(), plan.manifest().takenAt());
        } catch (BackupException e) {
            throw failed(String.valueOf(e.getMessage()), e);
        } catch (SQLException | IOException | KafkaException | SdkException e) {
            throw failed(BackupException.SERVER_FAILED + e, e);
        }
    }

    private BackupException failed(String cause, Exception failure) {
        String state =
                deletionStarted
                        ? "The platform is not complete. Correct the cause, and restore again."
                        : "This restore has deleted no data.";
        return new BackupException(cause + System.lineSeparator() + state, failure);
    }

    /** Connects to and locks all schemas, including those that an older backup lacks. */
    private void connect(Manifest manifest) throws SQLException {
        Comparator<SchemaAccess> order =
                Comparator.comparing(access -> access.schema() != FIRST_SCHEMA);
        for (SchemaAccess access : settings.schemas().stream().sorted(order).toList()) {
            schemas.put(access.schema(), SchemaRestore.connect(access));
            schema(access.schema()).lock();
        }
        for (Map.Entry<String, Manifest.Schema> saved : manifest.schemas().entrySet()) {
            schema(SchemaAccess.schemaNamed(saved.getKey()))
                    .requireServer(saved.getValue().server());
        }
    }

    private void checkServers(RestorePlan plan, ConsumerOffsets offsets, boolean replace)
            throws SQLException {
        offsets.awaitNoConsumers();
        if (!replace && !schema(FIRST_SCHEMA).isUnfinished()) {
            requireNoData();
        }
        for (Schema name : schemas.keySet()) {
            schema(name).preflight(plan.schemas().getOrDefault(name, new SchemaRequirements()));
        }
        offsets.checkPermission();
        // Harmless even if the restore fails later: Redis holds only data that may be lost.
        settings.redis().clear();
    }

    private void requireNoData() throws SQLException {
        for (Map.Entry<Schema, SchemaRestore> schema : schemas.entrySet()) {
            if (schema.getValue().hasData()) {
                throw new BackupException(
                        "Schema %s has data. With --replace, the backup takes the place of all data."
                                .formatted(schema.getKey().schemaName()));
            }
        }
    }

    /** Copies the uploaded files. Existing data are safe: the same name means the same content. */
    private void copyFiles(RestorePlan plan, ArchiveReader backup) throws IOException {
        if (plan.files() == 0) {
            return;
        }
        backup.read((entry, content) -> {
            if (Table.of(entry).isEmpty()) {
                try (PendingFile file =
                        files.write(entry.substring(PlatformBackup.FILES_PREFIX.length()))) {
                    content.transferTo(file);
                    file.complete();
                }
            }
        });
    }

    private void deleteExistingData(ConsumerOffsets offsets) throws SQLException {
        deletionStarted = true;
        for (SchemaRestore schema : schemas.values()) {
            schema.markUnfinished();
        }
        offsets.skipAll();
        for (SchemaRestore schema : schemas.values()) {
            schema.clear();
        }
    }

    private void load(RestorePlan plan, ArchiveReader backup) throws SQLException, IOException {
        backup.read(this::loadTable);
        // A backup cannot contain its own time of completion, so record the backup here.
        LastBackupTime.store(settings.schemas(), Instant.parse(plan.manifest().takenAt()));
        for (SchemaRestore schema : schemas.sequencedValues().reversed()) {
            schema.endLogOrigin();
            schema.deleteKeysOfEndedVotes();
            schema.finish();
        }
    }

    private void loadTable(String entry, InputStream content) throws IOException {
        Optional<Table> table = Table.of(entry);
        try {
            if (table.isPresent()) {
                schema(table.get().schema()).load(table.get().name(), content);
            }
        } catch (SQLException e) {
            throw new BackupException(
                    "Failed to restore %s: %s.".formatted(entry, e.getMessage()), e);
        }
    }

    private SchemaRestore schema(Schema name) {
        SchemaRestore schema = schemas.get(name);
        if (schema == null) {
            throw Settings.missing(Settings.url(name));
        }
        return schema;
    }

    @Override
    public void close() {
        schemas.values().forEach(SchemaRestore::close);
    }
}
