package com.rechain.dao.user.operator;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Adds to a user's personal data export when they became an operator, and the audit log entries
 * about them. Their own actions as an operator are left out.
 */
@ApplicationScoped
class OperatorData implements PersonalData {
    private static final String APPOINTED =
            "SELECT appointed_at FROM platform_operator WHERE account_id = ?";
    // Ordered like the index.
    private static final String ENTRIES =
            """
            SELECT id, kind, space_id, reason, details, recorded_at FROM audit_entry
            WHERE account_id = ? AND recorded_at >= ? AND (recorded_at > ? OR id > ?)
            ORDER BY recorded_at, id LIMIT 500\
            """;
    private static final Instant BEGINNING = Instant.parse("2000-01-01T00:00:00Z");

    /** An entry of the audit log. */
    record AuditedChange(
            UUID id,
            String kind,
            @Nullable UUID spaceId,
            @Nullable String reason,
            @JsonRawValue String details,
            Instant recordedAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.value(
                "operatorSince",
                document.read(connection ->
                                Sql.of(APPOINTED, personId)
                                        .first(
                                                connection,
                                                row -> Columns.instant(row, "appointed_at")))
                        .orElse(null));
        document.list("auditLog", entries(personId));
    }

    private static PageQuery<AuditedChange> entries(UUID personId) {
        return (connection, last) -> {
            Instant recordedAt = last == null ? BEGINNING : last.recordedAt();
            UUID id = last == null ? Ids.BEFORE_ALL : last.id();
            return Sql.of(ENTRIES, personId, recordedAt, recordedAt, id)
                    .list(connection, OperatorData::entry);
        };
    }

    private static AuditedChange entry(ResultSet row) throws SQLException {
        return new AuditedChange(
                Columns.id(row, "id"),
                row.getString("kind"),
                Columns.idOrNull(row, "space_id"),
                row.getString("reason"),
                row.getString("details"),
                Columns.instant(row, "recorded_at"));
    }
}
