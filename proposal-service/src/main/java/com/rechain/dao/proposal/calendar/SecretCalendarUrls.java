package com.rechain.dao.proposal.calendar;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.encoding.Digests;
import com.rechain.dao.platform.security.RandomBytes;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** Creates the keys of secret calendar URLs, and looks up the member behind a key. */
@ApplicationScoped
public class SecretCalendarUrls {
    private static final int KEY_BYTES = 24;
    private static final String STORE =
            """
            INSERT INTO calendar_address (space_id, user_id, key_hash, created_at) VALUES (?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE key_hash = VALUES(key_hash), created_at = VALUES(created_at)\
            """;
    private static final String FIND =
            "SELECT space_id, user_id, created_at FROM calendar_address WHERE key_hash = ?";

    private final Primary primary;
    private final PrimaryFirstReads reads;
    private final Clock clock;

    SecretCalendarUrls(Primary primary, PrimaryFirstReads reads, Clock clock) {
        this.primary = primary;
        this.reads = reads;
        this.clock = clock;
    }

    /** The member for whom a calendar URL was created, and when. */
    record CalendarSubscriber(UUID spaceId, UUID userId, Instant since) {}

    /** Creates a new key, which replaces the member's previous key for this space. */
    String renew(UUID spaceId, UUID userId) {
        String key = Base64Url.encode(RandomBytes.next(KEY_BYTES));
        Sql.of(STORE, spaceId, userId, hash(key), clock.instant()).update(primary);
        return key;
    }

    Optional<CalendarSubscriber> find(String key) {
        return reads.read(connection ->
                Sql.of(FIND, hash(key))
                        .first(
                                connection,
                                row ->
                                        new CalendarSubscriber(
                                                Columns.id(row, 1),
                                                Columns.id(row, 2),
                                                Columns.instant(row, 3))));
    }

    private static byte[] hash(String key) {
        return Digests.sha256().digest(key.getBytes(UTF_8));
    }
}
