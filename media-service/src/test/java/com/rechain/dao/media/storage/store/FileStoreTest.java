package com.rechain.dao.media.storage.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.rechain.dao.media.storage.store.FileStore.Entry;
import com.rechain.dao.media.storage.store.FileStore.StoredFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What all stores must do. */
abstract class FileStoreTest {
    private final String folder = "test/" + UUID.randomUUID();

    @TempDir Path temporary;

    abstract FileStore store();

    @Test
    void aStoredFileIsReadWithItsLength() throws IOException {
        byte[] content = new byte[3_000_000];
        new Random(1).nextBytes(content);
        String name = folder + "/1600.webp";

        store().put(name, Files.write(temporary.resolve("received"), content));

        try (StoredFile file = store().read(name).orElseThrow()) {
            assertThat(file.length()).isEqualTo(content.length);
            assertThat(file.content().readAllBytes()).isEqualTo(content);
        }
        assertThat(store().exists(name)).isTrue();
    }

    @Test
    void aFileMayBeEmpty() throws IOException {
        store().put(folder + "/empty", new byte[0]);

        assertThat(read(folder + "/empty")).isEmpty();
        assertThat(store().exists(folder + "/empty")).isTrue();
    }

    @Test
    void aMissingFileIsNotFound() {
        store().put(folder + "/a/file", bytes("text"));

        assertThat(store().read(folder + "/missing")).isEmpty();
        assertThat(store().exists(folder + "/missing")).isFalse();
        assertThat(store().exists(folder + "/a")).isFalse();
    }

    @Test
    void theSameNameReplacesTheFile() throws IOException {
        store().put(folder + "/file", bytes("a long text"));
        store().put(folder + "/file", bytes("short"));

        assertThat(read(folder + "/file")).isEqualTo("short");
    }

    @Test
    void aFileThatIsReadStaysWholeWhenItIsReplaced() throws IOException {
        store().put(folder + "/file", bytes("first"));

        try (StoredFile file = store().read(folder + "/file").orElseThrow()) {
            store().put(folder + "/file", bytes("other"));
            assertThat(file.content().readAllBytes()).isEqualTo(bytes("first"));
        }
    }

    @Test
    void deletingIsRepeatable() {
        store().put(folder + "/file", bytes("text"));

        store().delete(folder + "/file");
        store().delete(folder + "/file");

        assertThat(store().exists(folder + "/file")).isFalse();
        assertThat(store().read(folder + "/file")).isEmpty();
    }

    @Test
    void aFolderListsItsFilesAndNoOthers() {
        store().put(folder + "/a/1", bytes("1"));
        store().put(folder + "/a/b/22", bytes("22"));
        store().put(folder + "/ab/3", bytes("3"));

        assertThat(list(folder + "/a"))
                .containsExactlyInAnyOrder(
                        new Entry(folder + "/a/1", 1), new Entry(folder + "/a/b/22", 2));
        assertThat(list(folder + "/missing")).isEmpty();
    }

    @Test
    void filesCanBeStoredAndDeletedInOneFolderAtTheSameTime() {
        try (ExecutorService tasks = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 50; i++) {
                String name = folder + "/shared/" + i;
                tasks.submit(() -> {
                    store().put(name, bytes("text"));
                    store().delete(name);
                    store().put(name, bytes("text"));
                });
            }
        }

        assertThat(list(folder + "/shared"))
                .extracting(Entry::name)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 50).mapToObj(i -> folder + "/shared/" + i).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/etc/passwd",
                "../outside",
                "a/../../outside",
                "a//b",
                "a/",
                ".hidden",
                "a/.unfinished-1",
                "Capital",
                "a\\b",
                "a b",
                "a\0b",
                "a?b",
                "a%2e%2e"
            })
    void otherNamesAreRefused(String name) {
        assertThatIllegalArgumentException().isThrownBy(() -> store().put(name, bytes("x")));
        assertThatIllegalArgumentException().isThrownBy(() -> store().read(name));
        assertThatIllegalArgumentException().isThrownBy(() -> store().exists(name));
        assertThatIllegalArgumentException().isThrownBy(() -> store().delete(name));
        assertThatIllegalArgumentException().isThrownBy(() -> store().list(name));
    }

    @Test
    void anUploadContinuesWhereItStopped() throws IOException {
        UploadParts parts = new UploadParts(store());
        UUID upload = UUID.randomUUID();

        assertThat(parts.length(upload)).isZero();
        parts.append(upload, 0, file("hello "));
        parts.append(upload, 6, file("wor"));
        // The connection was lost, and the client sends more of the same part.
        parts.append(upload, 6, file("world"));
        assertThat(parts.length(upload)).isEqualTo(11);
        // It had asked for the length before.
        parts.append(upload, 9, file("ld, again"));

        Path whole = temporary.resolve("whole");
        assertThat(parts.length(upload)).isEqualTo(18);
        assertThat(parts.join(upload, whole)).isEqualTo(18);
        assertThat(whole).hasContent("hello world, again");
    }

    @Test
    void partsBehindAGapDoNotCount() throws IOException {
        UploadParts parts = new UploadParts(store());
        UUID upload = UUID.randomUUID();

        parts.append(upload, 0, file("a"));
        parts.append(upload, 5, file("b"));

        assertThat(parts.length(upload)).isEqualTo(1);
    }

    @Test
    void theOtherUploadsKeepTheirParts() throws IOException {
        UploadParts parts = new UploadParts(store());
        UUID ended = UUID.randomUUID();
        UUID other = UUID.randomUUID();
        parts.append(ended, 0, file("a"));
        parts.append(other, 0, file("b"));

        parts.delete(ended);

        assertThat(parts.length(ended)).isZero();
        assertThat(parts.length(other)).isEqualTo(1);
    }

    private Path file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(temporary, "part", ""), text);
    }

    private String read(String name) throws IOException {
        try (StoredFile file = store().read(name).orElseThrow()) {
            return new String(file.content().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private List<Entry> list(String name) {
        try (Stream<Entry> entries = store().list(name)) {
            return entries.toList();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
