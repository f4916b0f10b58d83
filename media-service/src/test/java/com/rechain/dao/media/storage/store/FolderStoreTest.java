package com.rechain.dao.media.storage.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderStoreTest extends FileStoreTest {
    @TempDir Path root;

    private FileStore store;

    @BeforeEach
    void open() {
        store = new FolderStore(root.resolve("files"));
    }

    @Override
    FileStore store() {
        return store;
    }

    @Test
    void aFullDiskIsToldApart() {
        FileStore full = new FolderStore(root, Long.MAX_VALUE);

        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> full.put("file", new byte[1]))
                .matches(StoreException::full);
    }

    @Test
    void aFolderThatCannotBeUsedIsNotFull() throws IOException {
        Path file = Files.createFile(root.resolve("file"));

        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> new FolderStore(file))
                .matches(failure -> !failure.full())
                .withMessageContaining("FileAlreadyExists");
    }

    @Test
    void filesThatWereNotFinishedAreDeletedAfterADay() throws IOException {
        Path unfinished = root.resolve("files/.unfinished");
        Path old = Files.createFile(unfinished.resolve("old"));
        Path recent = Files.createFile(unfinished.resolve("recent"));
        long now = recent.toFile().lastModified();
        assertThat(old.toFile().setLastModified(now - Duration.ofDays(2).toMillis())).isTrue();

        new FolderStore(root.resolve("files"));

        assertThat(old).doesNotExist();
        assertThat(recent).exists();
    }

    @Test
    void deletingTheLastFileDeletesItsFolders() throws IOException {
        store.put("a/b/c", new byte[1]);

        store.delete("a/b/c");

        try (Stream<Path> left = Files.list(root.resolve("files"))) {
            assertThat(left).extracting(Path::getFileName).containsExactly(Path.of(".unfinished"));
        }
    }
}
