package com.rechain.dao.user.shared.audit;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the audit log of operators' actions and role changes. Entries are never changed,
 * and are deleted after a time.
 */
@ApplicationScoped
public class AuditLog {
    private static final String INSERT =
            """
            INSERT INTO audit_entry (id, kind, actor_id, account_id, space_id, reason, details, recorded_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?)\
            """;
    private static final Instant FAR_FUTURE = Instant.parse("9000-01-01T00:00:00Z");
    private static final TypeReference<Map<String, String>> DETAILS = new TypeReference<>() {};

    private final Primary primary;
    private final ReplicaReads reads;
    private final ObjectMapper json;
    private final Clock clock;

    AuditLog(Primary primary, ReplicaReads reads, ObjectMapper json, Clock clock) {
        this.primary = primary;
        this.reads = reads;
        this.json = json;
        this.clock = clock;
    }

    /** The subject of an entry: an account, a space, or an account in a space. */
    public record Subject(@Nullable UUID userId, @Nullable UUID spaceId) {
        public static Subject user(UUID id) {
            return new Subject(id, null);
        }

        public static Subject space(UUID id) {
            return new Subject(null, id);
        }
    }

    /**
     * Adds an entry in the current transaction.
     *
     * @param actorId null for an internal request
     */
    @Transactional(TxType.MANDATORY)
    public void add(
            AuditKind kind, @Nullable UUID actorId, Subject subject, @Nullable String reason) {
        add(kind, actorId, subject, reason, Map.of());
    }

    /**
     * Adds an entry in the current transaction.
     *
     * @param actorId null for an internal request
     * @param details what was changed, in a few short words; nothing secret
     */
    @Transactional(TxType.MANDATORY)
    public void add(
            AuditKind kind,
            @Nullable UUID actorId,
            Subject subject,
            @Nullable String reason,
            Map<String, String> details) {
        Sql insert =
                Sql.of(INSERT, Ids.next(), kind, actorId, subject.userId(), subject.spaceId())
                        .with(reason, UncheckedJson.text(json, details), clock.instant());
        insert.update(primary);
    }

    /** A page of the entries that {@code filter} describes, newest first. */
    public Page<AuditEntry> list(AuditFilter filter, int limit, @Nullable String cursor) {
        Cursor after = cursor == null ? null : Cursor.decode(cursor, 2);
        Instant recordedAt = after == null ? FAR_FUTURE : after.instant(0);
        UUID id = after == null ? Ids.AFTER_ALL : after.uuid(1);
        Sql select =
                Sql.of("SELECT * FROM audit_entry")
                        .where("recorded_at <= ?", recordedAt)
                        .where("(recorded_at < ? OR id < ?)", recordedAt, id);
        filter(select, filter);
        select.add(" ORDER BY recorded_at DESC, id DESC LIMIT ?", limit + 1);
        List<AuditEntry> rows = reads.read(c -> select.list(c, this::entry));
        return Page.of(rows, limit, last -> Cursor.encode(last.recordedAt(), last.id()));
    }

    private static void filter(Sql select, AuditFilter filter) {
        whereIfSet(select, "actor_id = ?", filter.actorId());
        whereIfSet(select, "account_id = ?", filter.userId());
        whereIfSet(select, "space_id = ?", filter.spaceId());
        whereIfSet(select, "kind = ?", filter.kind());
        whereIfSet(select, "recorded_at >= ?", filter.from());
        whereIfSet(select, "recorded_at < ?", filter.until());
    }

    private static void whereIfSet(Sql select, String condition, @Nullable Object value) {
        if (value != null) {
            select.where(condition, value);
        }
    }

    private AuditEntry entry(ResultSet row) throws SQLException {
        return new AuditEntry(
                Columns.id(row, "id"),
                AuditKind.valueOf(row.getString("kind")),
                Columns.idOrNull(row, "actor_id"),
                Columns.idOrNull(row, "account_id"),
                Columns.idOrNull(row, "space_id"),
                row.getString("reason"),
                UncheckedJson.read(json, row.getString("details"), DETAILS),
                Columns.instant(row, "recorded_at"));
    }
}
