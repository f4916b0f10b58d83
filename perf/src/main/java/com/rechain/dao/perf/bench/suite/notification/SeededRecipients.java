package com.rechain.dao.perf.bench.suite.notification;

import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.services.Schema;
import java.util.UUID;

/**
 * Inserts 100,000 members with confirmed mail addresses into the database, and counts their
 * notifications. Registering them would take hours, because every password is hashed.
 */
record SeededRecipients(PlatformDatabases stores) {
    static final int SIZE = 100_000;

    /** The prefix of their handles and mail addresses. */
    static final String PREFIX = "crowd-";

    private static final String ACCOUNTS =
            """
            INSERT INTO account (id, handle, display_name, email, email_key, email_verified_at, status, created_at,
                updated_at, version)
            WITH digit (d) AS (
                SELECT 0 UNION ALL SELECT 1 UNION ALL SELECT 2 UNION ALL SELECT 3 UNION ALL SELECT 4
                UNION ALL SELECT 5 UNION ALL SELECT 6 UNION ALL SELECT 7 UNION ALL SELECT 8 UNION ALL SELECT 9),
            person (handle, number) AS (
                SELECT CONCAT('crowd-', a.d, b.d, c.d, d.d, e.d), CONCAT('0000000', a.d, b.d, c.d, d.d, e.d)
                FROM digit a JOIN digit b JOIN digit c JOIN digit d JOIN digit e)
            SELECT UNHEX(CONCAT('01900000000070008000', number)), handle, handle, CONCAT(handle, '@example.org'),
                CONCAT(handle, '@example.org'), UTC_TIMESTAMP(6), 'ACTIVE', UTC_TIMESTAMP(6), UTC_TIMESTAMP(6), 0
            FROM person ORDER BY number\
            """;
    private static final String MEMBERSHIPS =
            """
            INSERT INTO membership (space_id, account_id, role, state, joined_at, updated_at)
            SELECT ?, id, 'MEMBER', 'ACTIVE', created_at, created_at FROM account WHERE handle LIKE 'crowd-%'\
            """;
    private static final String WEIGHTS =
            """
            INSERT INTO weight_checkpoint (space_id, account_id, effective_at, weight, source, set_by)
            SELECT ?, id, created_at, 1, 'JOINED', id FROM account WHERE handle LIKE 'crowd-%'\
            """;
    private static final String NOTIFICATION_COUNTS =
            """
            SELECT COUNT(*), COUNT(DISTINCT notification.account_id),
                TIMESTAMPDIFF(MICROSECOND, MIN(proposal.started_at), MAX(notification.shown_at)) / 1000000
            FROM proposal JOIN notification ON notification.subject_id = proposal.id
            WHERE proposal.id = ? AND notification.kind = 'VOTE_OPENED'\
            """;
    private static final String COUNT_UNSENT_MAILS =
            "SELECT COUNT(*) FROM mail WHERE due_at IS NOT NULL";

    /**
     * The in-app notifications of one vote.
     *
     * @param seconds time from the start of the vote to the last notification
     */
    record NotificationCounts(long notifications, long people, double seconds) {}

    /** Inserts the accounts and makes them members of the space. */
    void insertAsMembersOf(UUID spaceId) {
        Sql users = stores.sql(Schema.USERS);
        users.execute(ACCOUNTS);
        users.update(MEMBERSHIPS, spaceId);
        users.update(WEIGHTS, spaceId);
    }

    NotificationCounts notificationCounts(UUID proposalId) {
        return stores.sql(Schema.NOTIFICATIONS)
                .list(
                        NOTIFICATION_COUNTS,
                        row ->
                                new NotificationCounts(
                                        row.getLong(1), row.getLong(2), row.getDouble(3)),
                        proposalId)
                .getFirst();
    }

    long unsentMailCount() {
        return stores.sql(Schema.NOTIFICATIONS).queryLong(COUNT_UNSENT_MAILS);
    }
}
