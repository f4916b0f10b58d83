package com.rechain.dao.media.storage.content;

import static org.awaitility.Awaitility.await;

import com.rechain.dao.media.storage.store.FileStore;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Content that is not needed goes, whatever happens to the rest. */
@QuarkusTest
class DiscardedContentsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    // Where files are if no folder is configured.
    private static final Path FILES =
            Path.of(System.getProperty("java.io.tmpdir"), "rechain-dao-files", "files");

    @Inject ContentDeletionQueue discarded;
    @Inject ContentStore contents;
    @Inject FileStore store;
    @Inject Primary primary;

    @TempDir Path temporary;

    @Test
    void oneThatCannotBeDeletedDoesNotKeepBackTheOthers() throws IOException {
        UUID stuck = Ids.next();
        UUID other = Ids.next();
        // The storage refuses to touch a file with such a name.
        Path stray = Files.createDirectories(FILES.resolve(stuck.toString())).resolve("Not ours");
        Files.createFile(stray);
        contents.write(other, Files.createFile(temporary.resolve("document")));
        try {
            primary.transact(connection -> {
                discarded.add(stuck);
                discarded.add(other);
                return 2;
            });

            await().atMost(LIMIT).until(() -> !store.exists("files/" + other + "/document.pdf"));
        } finally {
            Files.delete(stray);
            Files.delete(stray.getParent());
        }
    }
}
