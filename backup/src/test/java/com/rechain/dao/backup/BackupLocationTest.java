package com.rechain.dao.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.backup.storage.PendingFile;
import com.rechain.dao.backup.storage.S3Access;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupLocationTest {
    private static final Instant NOW = Instant.parse("2026-12-24T02:30:00Z");
    private static final S3Access S3 =
            new S3Access(
                    Optional.of("eu-central-1"),
                    Optional.empty(),
                    false,
                    Optional.of("key"),
                    Optional.of("secret"));

    @TempDir private Path folder;

    @Test
    void aFolderGetsAFileThatIsNamedAfterTheTime() {
        assertThat(place(folder.toString()).name()).isEqualTo("rechain-dao-20261224T023000Z.zip");
        assertThat(place(folder + "/new/").name()).isEqualTo("rechain-dao-20261224T023000Z.zip");
        assertThat(place(folder + "/monday.zip").name()).isEqualTo("monday.zip");
    }

    @Test
    void aBucketHasFoldersToo() {
        assertThat(place("s3://backups/dao/").name()).isEqualTo("rechain-dao-20261224T023000Z.zip");
        assertThat(place("s3://backups/dao/monday.zip").name()).isEqualTo("monday.zip");
        assertThatThrownBy(() -> place("s3://backups")).hasMessageContaining("names no place");
    }

    @Test
    void onlyTheOwnerCanReadABackupAndAnUnfinishedOneLeavesNothing() throws IOException {
        BackupLocation place = place(folder + "/monday.zip");

        try (PendingFile file = place.storage().write("unfinished.zip")) {
            file.write(1);
        }
        try (PendingFile file = place.storage().write(place.name())) {
            file.write(1);
            file.complete();
        }

        assertThat(folder).isDirectoryNotContaining("glob:**unfinished*");
        assertThat(Files.getPosixFilePermissions(folder.resolve("monday.zip")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void theNewestBackupsAndOtherFilesAreKept() throws IOException {
        for (String name :
                new String[] {
                    "rechain-dao-20261221T023000Z.zip",
                    "rechain-dao-20261222T023000Z.zip",
                    "rechain-dao-20261223T023000Z.zip",
                    "before-the-move.zip"
                }) {
            Files.createFile(folder.resolve(name));
        }

        place(folder.toString()).deleteAllButNewest(2);

        try (var files = Files.list(folder)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder(
                            "rechain-dao-20261222T023000Z.zip",
                            "rechain-dao-20261223T023000Z.zip",
                            "before-the-move.zip");
        }
    }

    private static BackupLocation place(String address) {
        return BackupLocation.of(address, S3, NOW);
    }
}
