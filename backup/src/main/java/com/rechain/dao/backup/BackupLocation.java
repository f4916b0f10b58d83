package com.rechain.dao.backup;

import com.rechain.dao.backup.storage.S3Access;
import com.rechain.dao.backup.storage.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The location of a backup: a file, or an object such as {@code s3://bucket/backups/monday.zip}.
 * For a folder, or a URL that ends with a slash, the file is named after the current time.
 *
 * @param storage the folder, or the bucket with a key prefix
 * @param name the name of the file in that storage
 */
record BackupLocation(Storage storage, String name) implements AutoCloseable {
    private static final String S3 = "s3://";
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("'rechain-dao-'uuuuMMdd'T'HHmmss'Z.zip'")
                    .withZone(ZoneOffset.UTC);
    private static final Pattern NAMED_BY_TIME =
            Pattern.compile("rechain-dao-\\d{8}T\\d{6}Z\\.zip");

    static BackupLocation of(String address, S3Access access, Instant now) {
        if (address.startsWith(S3)) {
            String path = address.substring(S3.length());
            int bucketEnd = path.indexOf('/');
            if (bucketEnd < 1) {
                throw new BackupException(
                        address + " names no place in a bucket, such as s3://bucket/backups/.");
            }
            int folder = path.lastIndexOf('/') + 1;
            Storage storage =
                    Storage.bucket(
                            access,
                            path.substring(0, bucketEnd),
                            path.substring(bucketEnd + 1, folder));
            return new BackupLocation(storage, nameOrTimestamp(path.substring(folder), now));
        }
        Path file = Path.of(address).toAbsolutePath();
        if (address.endsWith("/") || Files.isDirectory(file)) {
            return new BackupLocation(Storage.folder(file), nameOrTimestamp("", now));
        }
        Path folder = Objects.requireNonNull(file.getParent(), "a file is in a folder");
        return new BackupLocation(Storage.folder(folder), String.valueOf(file.getFileName()));
    }

    private static String nameOrTimestamp(String name, Instant now) {
        return name.isEmpty() ? NAME.format(now) : name;
    }

    /** Deletes all backups with a timestamp in their name, except the newest {@code count}. */
    void deleteAllButNewest(int count) throws IOException {
        List<String> backups = new ArrayList<>();
        storage.forEachName(file -> {
            if (NAMED_BY_TIME.matcher(file).matches()) {
                backups.add(file);
            }
        });
        backups.sort(Comparator.reverseOrder());
        for (String old : backups.subList(Math.min(count, backups.size()), backups.size())) {
            storage.delete(old);
        }
    }

    @Override
    public void close() {
        storage.close();
    }
}
