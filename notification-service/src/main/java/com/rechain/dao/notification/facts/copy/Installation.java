package com.rechain.dao.notification.facts.copy;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores when this service was installed, and how much older data it has imported. Only later
 * events lead to notifications.
 */
@ApplicationScoped
public class Installation {
    private static final String READ_UNTIL =
            "SELECT votes_read_until, votes_read FROM installation WHERE id = 1";
    // Only moves the cursor forward, because another instance may be ahead.
    private static final String ADVANCE =
            """
            UPDATE installation SET votes_read_until = ?
            WHERE id = 1 AND (votes_read_until IS NULL OR votes_read_until < ?)\
            """;
    private static final String FINISH = "UPDATE installation SET votes_read = TRUE WHERE id = 1";

    private final Primary primary;
    private volatile @Nullable Instant installedAt;

    Installation(Primary primary) {
        this.primary = primary;
    }

    /**
     * The progress of importing the votes that were running at the installation.
     *
     * @param until the id of the last imported vote; null before the first page
     * @param complete whether all of them are imported
     */
    public record VoteImportProgress(@Nullable UUID until, boolean complete) {}

    public Instant instant() {
        Instant since = installedAt;
        if (since == null) {
            since = read();
            installedAt = since;
        }
        return since;
    }

    public boolean isSinceInstallation(Instant instant) {
        return !instant.isBefore(instant());
    }

    public VoteImportProgress voteImportProgress() {
        return Sql.of(READ_UNTIL)
                .first(
                        primary,
                        row -> new VoteImportProgress(Columns.idOrNull(row, 1), row.getBoolean(2)))
                .orElseThrow();
    }

    /** Records that the votes are imported up to the id {@code last}. */
    public void advanceVoteImport(UUID last) {
        Sql.of(ADVANCE, last, last).update(primary);
    }

    public void finishVoteImport() {
        Sql.of(FINISH).update(primary);
    }

    private Instant read() {
        return Sql.of("SELECT installed_at FROM installation WHERE id = 1")
                .first(primary, row -> Columns.instant(row, 1))
                .orElseThrow();
    }
}
