package com.rechain.dao.notification.news.preference;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** SQL for notification preferences. */
final class PreferenceRows {
    /** Stands for all spaces, because a primary key cannot contain null. */
    static final UUID ALL_SPACES = new UUID(0, 0);

    private static final String COLUMNS =
            "SELECT account_id, kind, space_id, app, mail FROM preference ";
    private static final String ADD_SET =
            "INSERT IGNORE INTO preference_set (account_id, version) VALUES (?, 0)";
    private static final String SET =
            "SELECT version, summary_hour FROM preference_set WHERE account_id = ?";
    private static final String LOCK_SET = SET + " FOR UPDATE";
    private static final String CHANGE_SET =
            "UPDATE preference_set SET version = version + 1, summary_hour = ? WHERE account_id = ?";
    private static final String REMOVE = "DELETE FROM preference WHERE account_id = ?";
    private static final String ADD =
            "INSERT INTO preference (account_id, kind, space_id, app, mail) VALUES (?, ?, ?, ?, ?)";

    private PreferenceRows() {}

    record AccountPreference(UUID accountId, Preference preference) {}

    /**
     * A person's row in {@code preference_set}: the settings that apply to all kinds.
     *
     * @param version 0 if the person never changed them
     * @param summaryHour null for the default
     */
    record PreferenceSetRow(long version, @Nullable Integer summaryHour) {}

    /** Locks the preferences of a person. */
    static PreferenceSetRow lock(Connection connection, UUID accountId) throws SQLException {
        Sql.of(ADD_SET, accountId).update(connection);
        return Sql.of(LOCK_SET, accountId).first(connection, PreferenceRows::head).orElseThrow();
    }

    static PreferenceSetRow head(Connection connection, UUID accountId) throws SQLException {
        return Sql.of(SET, accountId)
                .first(connection, PreferenceRows::head)
                .orElse(new PreferenceSetRow(0, null));
    }

    static List<Preference> of(Connection connection, UUID accountId) throws SQLException {
        return Sql.of(COLUMNS)
                .add("WHERE account_id = ? ORDER BY kind, space_id", accountId)
                .list(connection, row -> owned(row).preference());
    }

    static List<AccountPreference> all(Connection connection, Collection<UUID> accountIds)
            throws SQLException {
        return Sql.of(COLUMNS)
                .add("WHERE account_id IN ")
                .inList(accountIds)
                .list(connection, PreferenceRows::owned);
    }

    /** The preferences of these people for a kind, for all spaces and for {@code spaceId}. */
    static List<AccountPreference> of(
            Connection connection,
            Collection<UUID> accountIds,
            NotificationKind kind,
            @Nullable UUID spaceId)
            throws SQLException {
        return Sql.of(COLUMNS)
                .add("WHERE kind = ? AND space_id IN (?, ?)", kind, ALL_SPACES)
                .with(spaceId == null ? ALL_SPACES : spaceId)
                .add(" AND account_id IN ")
                .inList(accountIds)
                .list(connection, PreferenceRows::owned);
    }

    /** Replaces the preferences of a person. The caller must {@link #lock} them first. */
    static void replace(
            Connection connection,
            UUID accountId,
            List<Preference> preferences,
            @Nullable Integer summaryHour)
            throws SQLException {
        Sql.of(REMOVE, accountId).update(connection);
        for (Preference preference : preferences) {
            UUID spaceId = preference.spaceId();
            Sql.of(ADD, accountId, preference.kind(), spaceId == null ? ALL_SPACES : spaceId)
                    .with(preference.app(), preference.mail())
                    .update(connection);
        }
        Sql.of(CHANGE_SET, summaryHour, accountId).update(connection);
    }

    private static PreferenceSetRow head(ResultSet row) throws SQLException {
        return new PreferenceSetRow(
                row.getLong("version"), Columns.integerOrNull(row, "summary_hour"));
    }

    private static AccountPreference owned(ResultSet row) throws SQLException {
        UUID spaceId = Columns.id(row, "space_id");
        return new AccountPreference(
                Columns.id(row, "account_id"),
                new Preference(
                        NotificationKind.valueOf(row.getString("kind")),
                        spaceId.equals(ALL_SPACES) ? null : spaceId,
                        Timing.valueOf(row.getString("app")),
                        Timing.valueOf(row.getString("mail"))));
    }
}
