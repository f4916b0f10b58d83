package com.rechain.dao.media.upkeep.unused;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.media.storage.file.FileCatalogue;
import com.rechain.dao.media.support.SamplePictures;
import com.rechain.dao.media.support.Uploader;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Files that nothing uses are removed after two answers; used ones never. */
@QuarkusTest
class UnusedFilesIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    FakeUserService users;
    FakeProposalService proposals;
    @Inject Primary primary;
    @Inject UnusedFiles unused;
    @Inject FileCatalogue files;

    private final byte[] picture = SamplePictures.png(60, 40);
    private FakeSpace space;
    private Uploader member;
    private String hash;

    @BeforeEach
    void aPicture() {
        space = users.aSpace();
        member = new Uploader(space.aMember(1));
        hash = member.keyOf(space.id(), "a.png", picture).substring(0, 32);
    }

    @Test
    void anUnusedFileGoesAtTheSecondAnswer() {
        check();
        assertThat(files.find(hash)).isPresent();

        check();
        assertThat(files.find(hash)).isEmpty();
    }

    @Test
    void aUsedFileStays() {
        users.files().add(hash);
        check();
        check();
        users.files().remove(hash);
        proposals.files().add(hash);
        check();
        check();

        assertThat(files.find(hash)).isPresent();
    }

    @Test
    void aFileThatIsUsedAgainBeginsAnew() {
        check();
        proposals.files().add(hash);
        check();
        proposals.files().remove(hash);
        check();

        assertThat(files.find(hash)).isPresent();
    }

    @Test
    void aFileThatIsSentAgainBeginsAnew() {
        check();
        member.sends(space.id(), "a.png", picture).statusCode(200);
        check();

        assertThat(files.find(hash)).isPresent();
    }

    @Test
    void aMissingAnswerIsNotANo() {
        check();
        proposals.files().areAway(true);
        try {
            makeDue();
            // The scheduler may be faster, and fails as well.
            await().atMost(LIMIT).until(() -> !isDue());
        } finally {
            proposals.files().areAway(false);
        }

        assertThat(files.find(hash)).isPresent();
    }

    /** Lets the file be due, and waits until it was asked about. */
    private void check() {
        Instant reserved = makeDue();
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> {
                    unused.check();
                    return checkAt()
                            .map(at -> at.isAfter(reserved.plus(Duration.ofHours(11))))
                            .orElse(true);
                });
    }

    private Instant makeDue() {
        Instant now = Instant.now();
        Sql.of("UPDATE file SET check_at = ? WHERE hash = ?", now.minusSeconds(1), hash)
                .update(primary);
        return now;
    }

    private boolean isDue() {
        return checkAt().filter(at -> at.isBefore(Instant.now())).isPresent();
    }

    private Optional<Instant> checkAt() {
        return Sql.of("SELECT check_at FROM file WHERE hash = ?", hash)
                .first(primary, row -> Columns.instant(row, 1));
    }
}
