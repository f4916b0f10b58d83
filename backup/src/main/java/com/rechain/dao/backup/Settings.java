package com.rechain.dao.backup;

import com.rechain.dao.backup.database.SchemaAccess;
import com.rechain.dao.backup.storage.S3Access;
import com.rechain.dao.backup.storage.Storage;
import com.rechain.dao.services.Schema;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The settings, which are environment variables. {@code docs/settings.md} is generated from this
 * list. A default follows the equals sign. Variables without a text are those of the services.
 *
 * <ul>
 *   <li>{@code DAO_BACKUP_SCHEMA_URL}: The JDBC URL of the schema SCHEMA on the primary.
 *   <li>{@code DAO_BACKUP_SCHEMA_USERNAME}: The account that owns the schema SCHEMA.
 *   <li>{@code DAO_BACKUP_SCHEMA_PASSWORD}: The password of the owner of SCHEMA.
 *   <li>{@code DAO_BACKUP_MEDIA_URL=}: The JDBC URL of the schema of media-service. Without it,
 *       that schema is left out.
 *   <li>{@code DAO_BACKUP_S3_REGION=}: The region of the bucket for backups.
 *   <li>{@code DAO_BACKUP_S3_ENDPOINT=}: The address of the storage for backups, if it is not AWS.
 *   <li>{@code DAO_BACKUP_S3_PATH_STYLE=false}: Whether the bucket is in the path, not in the host
 *       name.
 *   <li>{@code DAO_BACKUP_S3_ACCESS_KEY=}: The id of the access key for backups. Without one, the
 *       AWS credentials of the environment are used.
 *   <li>{@code DAO_BACKUP_S3_SECRET_KEY=}: The secret of the access key.
 *   <li>{@code DAO_KAFKA_BOOTSTRAP}
 *   <li>{@code DAO_REDIS_URL}
 *   <li>{@code DAO_REDIS_MODE=standalone}
 *   <li>{@code DAO_REDIS_MASTER_NAME=dao}
 *   <li>{@code DAO_MEDIA_STORE=folder}
 *   <li>{@code DAO_MEDIA_FOLDER=}
 *   <li>{@code DAO_MEDIA_S3_BUCKET=}
 *   <li>{@code DAO_MEDIA_S3_PREFIX=}
 *   <li>{@code DAO_MEDIA_S3_REGION=}
 *   <li>{@code DAO_MEDIA_S3_ENDPOINT=}
 *   <li>{@code DAO_MEDIA_S3_PATH_STYLE=false}
 *   <li>{@code DAO_MEDIA_S3_ACCESS_KEY=}
 *   <li>{@code DAO_MEDIA_S3_SECRET_KEY=}
 * </ul>
 */
final class Settings {
    private static final String SCHEMA = "DAO_BACKUP_";
    private static final String KAFKA = "KAFKA_";
    private static final String MEDIA = "DAO_MEDIA_";

    private final Map<String, String> environment;

    Settings(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /**
     * The schemas in the order of their snapshots. Installations before media-service have four.
     */
    List<SchemaAccess> schemas() {
        return Arrays.stream(Schema.values())
                .filter(schema -> schema != Schema.MEDIA || find(url(schema)).isPresent())
                .map(schema -> schema(schema).orElseThrow(() -> missing(url(schema))))
                .toList();
    }

    private Optional<SchemaAccess> schema(Schema schema) {
        String prefix = SCHEMA + schema.name();
        return find(url(schema))
                .map(url ->
                        new SchemaAccess(
                                schema,
                                url,
                                required(prefix + "_USERNAME"),
                                required(prefix + "_PASSWORD")));
    }

    static String url(Schema schema) {
        return SCHEMA + schema.name() + "_URL";
    }

    /** The settings of Kafka's clients: {@code KAFKA_SASL_MECHANISM} is {@code sasl.mechanism}. */
    Map<String, Object> kafka() {
        Map<String, Object> settings = new HashMap<>();
        environment.forEach((name, value) -> {
            if (name.startsWith(KAFKA)) {
                String key = name.substring(KAFKA.length()).toLowerCase(Locale.ROOT);
                settings.put(key.replace('_', '.'), value);
            }
        });
        settings.put("bootstrap.servers", required("DAO_KAFKA_BOOTSTRAP"));
        return settings;
    }

    RedisCleaner redis() {
        return new RedisCleaner(
                find("DAO_REDIS_MODE").orElse("standalone"),
                required("DAO_REDIS_URL"),
                find("DAO_REDIS_MASTER_NAME").orElse("dao"));
    }

    /** The storage of uploaded files, as media-service has it. */
    Storage files() {
        if (find(MEDIA + "STORE").orElse("folder").equals("s3")) {
            return Storage.bucket(
                    s3(MEDIA + "S3_"),
                    required(MEDIA + "S3_BUCKET"),
                    find(MEDIA + "S3_PREFIX").orElse(""));
        }
        return Storage.folder(Path.of(required(MEDIA + "FOLDER")));
    }

    /** Where backups lie, if that is S3. */
    S3Access backups() {
        return s3(SCHEMA + "S3_");
    }

    private S3Access s3(String prefix) {
        return new S3Access(
                find(prefix + "REGION"),
                find(prefix + "ENDPOINT"),
                find(prefix + "PATH_STYLE").map(Boolean::parseBoolean).orElse(false),
                find(prefix + "ACCESS_KEY"),
                find(prefix + "SECRET_KEY"));
    }

    static BackupException missing(String variable) {
        return new BackupException("The variable " + variable + " is not set.");
    }

    private String required(String variable) {
        return find(variable).orElseThrow(() -> missing(variable));
    }

    private Optional<String> find(String variable) {
        return Optional.ofNullable(environment.get(variable)).filter(value -> !value.isEmpty());
    }
}
