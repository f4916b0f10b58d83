package com.rechain.dao.notification.mail.queue;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.queue.MailRows.NewMail;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Puts notifications that are due into mails: one mail for each person, with everything that is
 * due. The mail and its notifications are stored in one transaction, so a notification is in one
 * mail only.
 */
@ApplicationScoped
public class NotificationMails {
    private static final int BATCH_SIZE = 1_000;
    // Admits one instance at a time: two could split a person's notifications into two mails.
    private static final String LOCK =
            "SELECT id FROM installation WHERE id = 1 FOR UPDATE SKIP LOCKED";
    private static final String DUE =
            """
            SELECT account_id, id FROM notification WHERE mail_at <= ?
            ORDER BY mail_at, account_id LIMIT ? FOR UPDATE SKIP LOCKED\
            """;
    private static final String ANY_DUE = "SELECT 1 FROM notification WHERE mail_at <= ?";
    private static final String ASSIGN_TO_MAIL =
            "UPDATE notification SET mail_at = NULL, mail_id = CASE account_id";

    /** Kept small, because the database compares each row with every case of the statement. */
    private static final int ROWS_PER_UPDATE = 100;

    private final Primary primary;
    private final MailRows rows;
    private final MailConfig config;
    private final Clock clock;

    NotificationMails(Primary primary, MailRows rows, MailConfig config, Clock clock) {
        this.primary = primary;
        this.rows = rows;
        this.config = config;
        this.clock = clock;
    }

    private record DueNotification(UUID accountId, UUID id) {}

    /** Builds a query that returns a row if any notification is due to be mailed. */
    public static Sql anyDue(Instant now) {
        return Sql.of(ANY_DUE, now);
    }

    /** Whether {@link #collect} has work. */
    public boolean hasDue() {
        return anyDue(clock.instant()).add(" LIMIT 1").exists(primary);
    }

    /**
     * Queues the mails for one batch of recipients, and returns their number. Returns 0 if nothing
     * is due, or if another instance holds the lock.
     */
    @Transactional
    public int collect() {
        Instant now = clock.instant();
        return primary.call(connection -> {
            if (Sql.of(LOCK).first(connection, row -> row.getInt(1)).isEmpty()) {
                return 0;
            }
            List<DueNotification> due = due(connection, now);
            Map<UUID, UUID> mailIdByAccount = new LinkedHashMap<>();
            due.forEach(one -> mailIdByAccount.computeIfAbsent(one.accountId(), _ -> Ids.next()));
            if (mailIdByAccount.isEmpty()) {
                return 0;
            }
            List<NewMail> added = new ArrayList<>();
            mailIdByAccount.forEach((account, mail) -> added.add(new NewMail(mail, account)));
            rows.add(connection, added, now.plus(config.giveUpAfter()), now);
            assignToMails(connection, due, mailIdByAccount);
            return mailIdByAccount.size();
        });
    }

    private static List<DueNotification> due(Connection connection, Instant now)
            throws SQLException {
        List<DueNotification> due =
                Sql.of(DUE, now, BATCH_SIZE)
                        .list(
                                connection,
                                row -> new DueNotification(Columns.id(row, 1), Columns.id(row, 2)));
        if (due.size() < BATCH_SIZE) {
            return due;
        }
        // The limit may have cut off the last person's notifications, which belong in one mail.
        UUID last = due.getLast().accountId();
        List<DueNotification> complete =
                due.stream().filter(one -> !one.accountId().equals(last)).toList();
        return complete.isEmpty() ? due : complete;
    }

    private static void assignToMails(
            Connection connection, List<DueNotification> due, Map<UUID, UUID> mailIdByAccount)
            throws SQLException {
        for (int from = 0; from < due.size(); from += ROWS_PER_UPDATE) {
            List<DueNotification> some =
                    due.subList(from, Math.min(due.size(), from + ROWS_PER_UPDATE));
            Sql assign = Sql.of(ASSIGN_TO_MAIL);
            some.forEach(one ->
                    assign.add(
                            " WHEN ? THEN ?",
                            one.accountId(),
                            mailIdByAccount.get(one.accountId())));
            assign.add(" END WHERE ")
                    .add(
                            Sql.joined(
                                    some.stream()
                                            .map(one ->
                                                    Sql.of("(account_id = ? AND id = ?)")
                                                            .with(one.accountId(), one.id()))
                                            .toList(),
                                    " OR "))
                    .update(connection);
        }
    }
}
