package com.rechain.dao.media.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.file.FileKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileHashTest {
    private static final UUID SPACE = UUID.fromString("0197a3c2-0000-7000-8000-000000000001");

    @TempDir Path folder;

    @Test
    void theSameContentInTheSamePlaceHasTheSameHash() throws IOException {
        Path one = file("one", "content");
        Path other = file("other", "content");

        assertThat(FileHash.of(SPACE, one)).isEqualTo(FileHash.of(SPACE, other));
    }

    @Test
    void anotherPlaceOrContentHasAnotherHash() throws IOException {
        Path file = file("one", "content");
        String hash = FileHash.of(SPACE, file);

        assertThat(FileHash.of(new UUID(1, 2), file)).isNotEqualTo(hash);
        assertThat(FileHash.of(SPACE, file("other", "Content"))).isNotEqualTo(hash);
    }

    @Test
    void aHashIsTheKeyOfADocument() throws IOException {
        String hash = FileHash.of(SPACE, file("one", "content"));

        assertThat(FileKey.parse(hash)).contains(new FileKey(hash, null));
    }

    /** Computed with sha256sum and base32. */
    @Test
    void theHashIsTheBeginningOfSha256InBase32() {
        assertThat(FileHash.of(new UUID(0, 0), new byte[32]))
                .isEqualTo("c6yhmh4hwca5ltyqov6mzcprfprvlryo");
    }

    private Path file(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content);
    }
}
