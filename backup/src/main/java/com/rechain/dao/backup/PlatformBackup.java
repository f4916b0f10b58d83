package com.rechain.dao.backup;

import com.rechain.dao.backup.archive.ArchiveWriter;
import com.rechain.dao.backup.archive.Manifest;
import com.rechain.dao.backup.database.LastBackupTime;
import com.rechain.dao.backup.database.OutboxLeases;
import com.rechain.dao.backup.database.SchemaAccess;
import com.rechain.dao.backup.database.SchemaSnapshot;
import com.rechain.dao.backup.event.UnreadEvents;
import com.rechain.dao.backup.storage.Storage;
import com.rechain.dao.services.Schema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes a backup of the running platform: schemas, unread Kafka events and uploaded files. */
final class PlatformBackup {
    static final String FILES_PREFIX = "files/";

    /** The folders of media-service. The bucket may hold other files too, such as backups. */
    private static final List<String> UPLOAD_FOLDERS = List.of("files/", "parts/");

    private final Settings settings;
    private final Optional<Storage> files;

    private Instant takenAt = Instant.EPOCH;
    private long eventCount;
    private long fileCount;

    /**
     * @param files the storage of uploaded files; empty to leave them out
     */
    PlatformBackup(Settings settings, Optional<Storage> files) {
        this.settings = settings;
        this.files = files;
    }

    /** Writes the whole backup to {@code out}. Returns a summary for the user. */
    String write(OutputStream out) throws SQLException, IOException {
        List<SchemaAccess> schemas = settings.schemas();
        List<Schema> names = schemas.stream().map(SchemaAccess::schema).toList();
        Map<SchemaSnapshot, byte[]> histories = new LinkedHashMap<>();
        List<SchemaSnapshot> snapshots = new ArrayList<>();
        ArchiveWriter archive;
        try (UnreadEvents unread = new UnreadEvents(settings.kafka(), names)) {
            for (SchemaAccess schema : schemas) {
                snapshots.add(SchemaSnapshot.prepare(schema));
            }
            takenAt = beginSnapshots(snapshots, unread, schemas);
            archive = new ArchiveWriter(out, manifest(snapshots));
            for (SchemaSnapshot snapshot : snapshots) {
                histories.put(snapshot, write(snapshot, unread, archive));
                snapshot.close();
            }
        } finally {
            for (SchemaSnapshot snapshot : snapshots) {
                snapshot.close();
            }
        }
        if (files.isPresent()) {
            copyFiles(files.get(), archive);
        }
        // The Flyway history comes last, so that no migration runs on a partly loaded schema.
        for (Map.Entry<SchemaSnapshot, byte[]> history : histories.entrySet()) {
            String name = entry(history.getKey(), SchemaSnapshot.FLYWAY_HISTORY);
            archive.writeText(name, entry -> entry.write(history.getValue()));
        }
        archive.finish();
        return "%d schemas, %d events on their way and %d files, as of %s"
                .formatted(schemas.size(), eventCount, fileCount, takenAt);
    }

    /** Records the time of this backup, which prevents the alert about missing backups. */
    void recordSuccess() throws SQLException {
        LastBackupTime.store(settings.schemas(), takenAt);
    }

    /**
     * Pauses the outbox relays for a few milliseconds and begins all snapshots. Uploaded files can
     * be copied later: they never change, and unused ones are kept for at least a day.
     */
    private static Instant beginSnapshots(
            List<SchemaSnapshot> snapshots, UnreadEvents unread, List<SchemaAccess> schemas)
            throws SQLException {
        try (OutboxLeases _ = OutboxLeases.take(schemas)) {
            unread.recordOffsets();
            Instant last = Instant.EPOCH;
            for (SchemaSnapshot snapshot : snapshots) {
                last = snapshot.begin();
            }
            return last;
        }
    }

    private Manifest manifest(List<SchemaSnapshot> snapshots) throws SQLException {
        Map<String, Manifest.Schema> schemas = new LinkedHashMap<>();
        for (SchemaSnapshot snapshot : snapshots) {
            schemas.put(
                    snapshot.schema().schemaName(),
                    new Manifest.Schema(snapshot.server(), snapshot.migration()));
        }
        return Manifest.of(takenAt, schemas, files.isPresent());
    }

    /**
     * Writes all tables but Flyway's history, which is returned as SQL. Adds the schema's unread
     * Kafka events to its outbox table.
     */
    private byte[] write(SchemaSnapshot snapshot, UnreadEvents unread, ArchiveWriter archive)
            throws SQLException, IOException {
        for (String table : snapshot.tables()) {
            SchemaSnapshot.LeadingRows ahead =
                    table.equals(SchemaSnapshot.OUTBOX)
                            ? out -> eventCount += unread.write(snapshot.schema(), out)
                            : SchemaSnapshot.LeadingRows.NONE;
            if (!table.equals(SchemaSnapshot.FLYWAY_HISTORY)) {
                archive.writeText(entry(snapshot, table), out -> snapshot.write(table, out, ahead));
            }
        }
        ByteArrayOutputStream history = new ByteArrayOutputStream();
        snapshot.write(SchemaSnapshot.FLYWAY_HISTORY, history, SchemaSnapshot.LeadingRows.NONE);
        return history.toByteArray();
    }

    private void copyFiles(Storage from, ArchiveWriter archive) throws IOException {
        from.forEachName(name -> {
            if (UPLOAD_FOLDERS.stream().noneMatch(name::startsWith)) {
                return;
            }
            Optional<InputStream> file = from.read(name);
            // Absent if a moderator deleted the file after it was listed.
            if (file.isPresent()) {
                try (InputStream content = file.get()) {
                    archive.writeStored(FILES_PREFIX + name, content::transferTo);
                }
                fileCount++;
            }
        });
    }

    private static String entry(SchemaSnapshot snapshot, String table) {
        return snapshot.schema().schemaName() + "/" + table + ".sql";
    }
}
