package com.rechain.dao.media.upkeep.unused;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.media.storage.file.FileCatalogue;
import com.rechain.dao.media.storage.file.MediaFile;
import com.rechain.dao.platform.storage.sql.Primary;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;

/**
 * Asks the other services which files they use, and removes the unused ones. If a service does not
 * answer, nothing is removed.
 */
@ApplicationScoped
public class UnusedFiles {
    private final Primary primary;
    private final FileUseClient uses;
    private final FileCatalogue files;
    private final MediaConfig.Unused config;
    private final Clock clock;
    private final Counter removed;

    UnusedFiles(
            Primary primary,
            FileUseClient uses,
            FileCatalogue files,
            MediaConfig config,
            Clock clock,
            MeterRegistry metrics) {
        this.primary = primary;
        this.uses = uses;
        this.files = files;
        this.config = config.unused();
        this.clock = clock;
        this.removed = metrics.counter("dao.media.unused.removed");
    }

    /**
     * Checks a batch of due files, and deletes those found unused for the second time. A lease lets
     * instances share the work.
     *
     * @return how many files were checked
     */
    int check() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        Instant leaseEnd = now.plus(config.lease());
        List<DueFile> due =
                primary.transact(connection ->
                        DueFileRows.claim(connection, FileUseClient.MAX_FILES, now, leaseEnd));
        if (due.isEmpty()) {
            return 0;
        }
        Set<String> used = uses.findUsed(due.stream().map(DueFile::hash).toList());
        Instant nextCheckAt = now.plus(config.pause());
        primary.call(connection -> {
            DueFileRows.recordCheck(
                    connection,
                    due.stream().map(DueFile::hash).filter(used::contains).toList(),
                    leaseEnd,
                    nextCheckAt,
                    null);
            return DueFileRows.recordCheck(
                    connection,
                    due.stream()
                            .filter(file ->
                                    !used.contains(file.hash()) && file.unusedSince() == null)
                            .map(DueFile::hash)
                            .toList(),
                    leaseEnd,
                    nextCheckAt,
                    now);
        });
        due.stream()
                .filter(file -> !used.contains(file.hash()) && file.unusedSince() != null)
                .forEach(file -> remove(file.hash(), leaseEnd));
        return due.size();
    }

    private void remove(String hash, Instant leaseEnd) {
        MediaFile file = files.find(hash).orElse(null);
        if (file != null
                && primary.transact(connection ->
                        files.delete(
                                connection,
                                file,
                                () -> DueFileRows.lock(connection, hash, leaseEnd)))) {
            removed.increment();
        }
    }
}
