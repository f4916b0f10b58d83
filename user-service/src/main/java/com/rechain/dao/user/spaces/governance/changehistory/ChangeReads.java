package com.rechain.dao.user.spaces.governance.changehistory;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.changelog.ChangeKind;
import com.rechain.dao.user.spaces.governance.settings.content.CanonicalSettings;
import com.rechain.dao.user.spaces.governance.settings.content.Settings;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the change log of a space from the replica. */
@ApplicationScoped
class ChangeReads {
    private static final String SELECT =
            """
            SELECT e.id, e.kind, e.changed_at, e.changed_by, e.proposal_id, e.account_id, e.value_before, e.value_after,
                (SELECT s.weight_decimals FROM weight_scale s WHERE s.space_id = e.space_id
                    AND s.effective_at <= e.changed_at ORDER BY s.effective_at DESC LIMIT 1) AS weight_decimals,
                (SELECT s.weight_unit FROM weight_scale s WHERE s.space_id = e.space_id
                    AND s.effective_at <= e.changed_at ORDER BY s.effective_at DESC LIMIT 1) AS weight_unit,
                (SELECT v.content FROM space_settings v WHERE v.space_id = e.space_id
                    AND v.version = CAST(IF(e.kind = 'RULES', e.value_before, 0) AS SIGNED)) AS rules_before,
                (SELECT v.content FROM space_settings v WHERE v.space_id = e.space_id
                    AND v.version = CAST(IF(e.kind = 'RULES', e.value_after, 0) AS SIGNED)) AS rules_after
            FROM change_entry e\
            """;
    private static final Instant FAR_FUTURE = Instant.parse("9000-01-01T00:00:00Z");

    private final ReplicaReads reads;

    ChangeReads(ReplicaReads reads) {
        this.reads = reads;
    }

    /** Selects entries. A null field matches all. */
    record Filter(UUID spaceId, @Nullable ChangeKind kind, @Nullable UUID userId) {}

    /** A page of the entries, newest first. */
    Page<ChangeView> list(Filter filter, int limit, @Nullable String cursor) {
        Cursor after = cursor == null ? null : Cursor.decode(cursor, 2);
        Instant changedAt = after == null ? FAR_FUTURE : after.instant(0);
        UUID id = after == null ? Ids.AFTER_ALL : after.uuid(1);
        boolean isFiltered = filter.kind() != null || filter.userId() != null;
        Sql select =
                Sql.of(SELECT)
                        .add(isFiltered ? "" : " FORCE INDEX (PRIMARY)")
                        .where("e.space_id = ?", filter.spaceId())
                        .where("e.changed_at <= ?", changedAt)
                        .where("(e.changed_at < ? OR e.id < ?)", changedAt, id);
        if (filter.kind() != null) {
            select.where("e.kind = ?", filter.kind());
        }
        if (filter.userId() != null) {
            select.where("e.account_id = ?", filter.userId());
        }
        select.add(" ORDER BY e.changed_at DESC, e.id DESC LIMIT ?", limit + 1);
        List<ChangeView> rows = reads.read(c -> select.list(c, ChangeReads::view));
        return Page.of(rows, limit, last -> Cursor.encode(last.changedAt(), last.id()));
    }

    private static ChangeView view(ResultSet row) throws SQLException {
        ChangeKind kind = ChangeKind.valueOf(row.getString("kind"));
        return new ChangeView(
                Columns.id(row, "id"),
                kind,
                Columns.instant(row, "changed_at"),
                Columns.idOrNull(row, "changed_by"),
                Columns.idOrNull(row, "proposal_id"),
                Columns.idOrNull(row, "account_id"),
                row.getString("value_before"),
                row.getString("value_after"),
                row.getInt("weight_decimals"),
                row.getString("weight_unit"),
                kind == ChangeKind.RULES
                        ? new ChangeView.Rules(
                                settings(row.getString("rules_before")),
                                settings(row.getString("rules_after")))
                        : null);
    }

    /** Null stands for version 0, the default settings, which has no row. */
    private static Settings settings(@Nullable String content) {
        return content == null ? Settings.DEFAULT : CanonicalSettings.parse(content);
    }
}
