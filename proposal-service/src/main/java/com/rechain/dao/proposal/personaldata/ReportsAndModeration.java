package com.rechain.dao.proposal.personaldata;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.storage.sql.Columns;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exports the reports that a person has filed, and the moderation actions that affect them. */
@ApplicationScoped
class ReportsAndModeration implements PersonalData {
    private static final String REPORTS =
            """
            SELECT comment_id, proposal_id, reason, reported_at, settled_at FROM comment_report
            WHERE reporter_id = ? AND comment_id > ? ORDER BY comment_id LIMIT 500\
            """;
    private static final String ENTRIES =
            """
            SELECT id, space_id, action, proposal_id, comment_id, reason, muted_until, acted_at FROM moderation_entry
            WHERE user_id = ? AND id > ? ORDER BY id LIMIT 500\
            """;

    /** A report of a comment of another person. */
    record OwnReport(
            UUID commentId,
            UUID proposalId,
            String reason,
            Instant reportedAt,
            @Nullable Instant settledAt) {}

    /** Something that a moderator did about the person or one of their comments. */
    record ModeratedAction(
            UUID id,
            UUID spaceId,
            String action,
            @Nullable UUID proposalId,
            @Nullable UUID commentId,
            @Nullable String reason,
            @Nullable Instant mutedUntil,
            Instant actedAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list(
                "reports",
                PageQuery.byId(
                        REPORTS, personId, OwnReport::commentId, ReportsAndModeration::report));
        document.list(
                "moderation",
                PageQuery.byId(
                        ENTRIES, personId, ModeratedAction::id, ReportsAndModeration::entry));
    }

    private static OwnReport report(ResultSet row) throws SQLException {
        return new OwnReport(
                Columns.id(row, "comment_id"),
                Columns.id(row, "proposal_id"),
                row.getString("reason"),
                Columns.instant(row, "reported_at"),
                Columns.instantOrNull(row, "settled_at"));
    }

    private static ModeratedAction entry(ResultSet row) throws SQLException {
        return new ModeratedAction(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                row.getString("action"),
                Columns.idOrNull(row, "proposal_id"),
                Columns.idOrNull(row, "comment_id"),
                row.getString("reason"),
                Columns.instantOrNull(row, "muted_until"),
                Columns.instant(row, "acted_at"));
    }
}
