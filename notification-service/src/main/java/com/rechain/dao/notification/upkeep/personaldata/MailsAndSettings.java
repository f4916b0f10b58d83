package com.rechain.dao.notification.upkeep.personaldata;

import com.rechain.dao.notification.news.preference.Preferences;
import com.rechain.dao.notification.news.preference.PreferencesView;
import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Columns;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exports a person's preferences, the mails to them, and the webhooks that they created. */
@ApplicationScoped
class MailsAndSettings implements PersonalData {
    // A mail that was sent has no address and no content any more.
    private static final String MAILS =
            """
            SELECT id, kind, address, state, created_at, ended_at FROM mail
            WHERE account_id = ? AND id > ? ORDER BY id LIMIT 1000\
            """;
    private static final String NOTICES =
            "SELECT meeting_id, state, changed_at FROM meeting_notice WHERE recipient_id = ? AND meeting_id > ? ORDER BY meeting_id LIMIT 1000";
    // Reads the role too: a URL may contain a secret that another admin has set since.
    private static final String WEBHOOKS =
            """
            SELECT w.id, w.space_id, w.events, w.active, w.created_at, w.url, m.role
            FROM webhook w LEFT JOIN member m ON m.space_id = w.space_id AND m.account_id = w.created_by
                AND m.active = TRUE
            WHERE w.created_by = ? AND w.id > ? ORDER BY w.id LIMIT 500\
            """;

    private final Preferences preferences;

    MailsAndSettings(Preferences preferences) {
        this.preferences = preferences;
    }

    record OwnMail(
            UUID id,
            String kind,
            @Nullable String address,
            String state,
            Instant createdAt,
            @Nullable Instant endedAt) {}

    /** The delivery state of a meeting notice to the person. */
    record OwnNotice(UUID meetingId, String state, Instant changedAt) {}

    /** A webhook. Its URL is null if the person does not manage the space any more. */
    record OwnWebhook(
            UUID id,
            UUID spaceId,
            @Nullable String url,
            String events,
            boolean active,
            Instant createdAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        PreferencesView chosen = preferences.view(personId);
        document.value("preferences", chosen.items());
        document.value("summaryHour", chosen.summaryHour());
        document.list(
                "mails", PageQuery.byId(MAILS, personId, OwnMail::id, MailsAndSettings::mail));
        document.list(
                "meetingNotices",
                PageQuery.byId(NOTICES, personId, OwnNotice::meetingId, MailsAndSettings::notice));
        document.list(
                "webhooks",
                PageQuery.byId(WEBHOOKS, personId, OwnWebhook::id, MailsAndSettings::webhook));
    }

    private static OwnNotice notice(ResultSet row) throws SQLException {
        return new OwnNotice(Columns.id(row, 1), row.getString(2), Columns.instant(row, 3));
    }

    private static OwnMail mail(ResultSet row) throws SQLException {
        return new OwnMail(
                Columns.id(row, "id"),
                row.getString("kind"),
                row.getString("address"),
                row.getString("state"),
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "ended_at"));
    }

    private static OwnWebhook webhook(ResultSet row) throws SQLException {
        boolean isAdmin =
                SpaceRole.named(row.getString("role"))
                        .filter(SpaceRole::isOwnerOrAdmin)
                        .isPresent();
        return new OwnWebhook(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                isAdmin ? row.getString("url") : null,
                row.getString("events"),
                row.getBoolean("active"),
                Columns.instant(row, "created_at"));
    }
}
