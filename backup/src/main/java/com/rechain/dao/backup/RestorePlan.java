package com.rechain.dao.backup;

import com.rechain.dao.backup.archive.ArchiveReader;
import com.rechain.dao.backup.archive.Manifest;
import com.rechain.dao.backup.database.SchemaAccess;
import com.rechain.dao.backup.database.SchemaRequirements;
import com.rechain.dao.services.Schema;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The schemas and files that a restore will load, found by reading and checking the whole backup.
 *
 * @param files the number of uploaded files
 */
record RestorePlan(Manifest manifest, Map<Schema, SchemaRequirements> schemas, long files) {
    private static final String SQL = ".sql";

    /** A table that an entry of a backup contains. */
    record Table(Schema schema, String name) {
        /** Empty if the entry is an uploaded file. */
        static Optional<Table> of(String entry) {
            if (entry.startsWith(PlatformBackup.FILES_PREFIX)) {
                return Optional.empty();
            }
            int slash = entry.indexOf('/');
            if (slash < 0 || !entry.endsWith(SQL)) {
                throw new BackupException("The backup has an entry of unknown kind: " + entry);
            }
            return Optional.of(
                    new Table(
                            SchemaAccess.schemaNamed(entry.substring(0, slash)),
                            entry.substring(slash + 1, entry.length() - SQL.length())));
        }
    }

    static RestorePlan of(ArchiveReader backup) throws IOException {
        Map<Schema, SchemaRequirements> schemas = new EnumMap<>(Schema.class);
        AtomicLong files = new AtomicLong();
        Manifest manifest =
                backup.read((entry, content) -> {
                    Optional<Table> table = Table.of(entry);
                    if (table.isPresent()) {
                        schemas.computeIfAbsent(table.get().schema(), _ -> new SchemaRequirements())
                                .add(table.get().name(), content);
                    } else {
                        files.incrementAndGet();
                    }
                });
        return new RestorePlan(manifest, schemas, files.get());
    }
}
