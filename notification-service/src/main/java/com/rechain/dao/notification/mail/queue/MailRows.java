package com.rechain.dao.notification.mail.queue;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** SQL for the {@code mail} table. */
@ApplicationScoped
class MailRows {
    private static final String REQUEST =
            """
            INSERT IGNORE INTO mail (id, kind, account_id, address, locale, link_id, details, urgent, state, tries, due_at,
                give_up_at, expires_at, created_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, TRUE, 'WAITING', 0, ?, ?, ?, ?)\
            """;
    private static final String ADD =
            """
            INSERT INTO mail (id, kind, account_id, details, urgent, state, tries, due_at, give_up_at, created_at)
            VALUES \
            """;
    private static final String VALUES = "(?, ?, ?, ?, FALSE, 'WAITING', 0, ?, ?, ?)";
    private static final String DUE =
            """
            SELECT id, kind, account_id, address, locale, link_id, details, tries, give_up_at, expires_at, caused_pause,
                delay_reported
            FROM mail
            WHERE urgent = ? AND due_at <= ?\
            """;
    private static final String OLDEST = DUE + " ORDER BY due_at LIMIT ? FOR UPDATE SKIP LOCKED";
    private static final String PROBE =
            DUE + " AND NOT caused_pause ORDER BY due_at DESC LIMIT ? FOR UPDATE SKIP LOCKED";
    private static final String OLDEST_SENT =
            "SELECT MIN(created_at) > ? FROM mail WHERE ended_at > ? AND state = 'SENT'";
    private static final String EXTEND = "UPDATE mail SET due_at = ? WHERE id = ? AND due_at = ?";
    private static final String CLAIM =
            "UPDATE mail SET due_at = ?, tries = tries + 1 WHERE id IN ";
    // Also clears the mail address and details: this personal data is no longer needed.
    private static final String END =
            """
            UPDATE mail SET state = ?, remark = ?, due_at = NULL, ended_at = ?, address = NULL, details = ?
            WHERE id = ? AND due_at = ?\
            """;
    private static final String DELAY =
            "UPDATE mail SET due_at = ?, remark = ?, tries = ?, caused_pause = ? WHERE id = ? AND due_at = ?";
    private static final String WAITING =
            """
            SELECT COUNT(*) AS number, MIN(created_at) AS oldest FROM mail
            WHERE urgent IN (TRUE, FALSE) AND due_at IS NOT NULL\
            """;
    private static final String NO_DETAILS = "{}";
    private static final TypeReference<Map<String, String>> TEXTS = new TypeReference<>() {};

    private final ObjectMapper json;

    MailRows(ObjectMapper json) {
        this.json = json;
    }

    record NewMail(UUID id, UUID accountId) {}

    /** The number of waiting mails, and when the oldest was queued (null if there are none). */
    record Backlog(long number, @Nullable Instant oldest) {}

    int insertRequested(Connection connection, MailRequest mail, Instant giveUpAt, Instant now)
            throws SQLException {
        return Sql.of(REQUEST)
                .with(mail.id(), mail.kind(), mail.accountId(), mail.address(), mail.locale())
                .with(
                        mail.linkId(),
                        UncheckedJson.text(json, mail.values()),
                        now,
                        giveUpAt,
                        mail.expiresAt(),
                        now)
                .update(connection);
    }

    void add(Connection connection, List<NewMail> mails, Instant giveUpAt, Instant now)
            throws SQLException {
        Sql insert = Sql.of(ADD);
        String separator = "";
        for (NewMail mail : mails) {
            insert.add(separator).add(VALUES);
            insert.with(mail.id(), ClaimedMail.NOTIFICATIONS, mail.accountId(), NO_DETAILS)
                    .with(now, giveUpAt, now);
            separator = ", ";
        }
        insert.update(connection);
    }

    /**
     * Locks mails that are due, urgent ones first. They must be claimed in the same transaction.
     */
    List<ClaimedMail> lockDue(Connection connection, Instant now, int limit, Instant claimedUntil)
            throws SQLException {
        return lockDue(connection, OLDEST, now, limit, claimedUntil);
    }

    /**
     * Locks one due mail to test a paused queue. Prefers the newest that has not caused a pause,
     * because the next one in line may come from the same list of bad addresses.
     */
    List<ClaimedMail> lockProbe(Connection connection, Instant now, Instant claimedUntil)
            throws SQLException {
        List<ClaimedMail> other = lockDue(connection, PROBE, now, 1, claimedUntil);
        return other.isEmpty() ? lockDue(connection, now, 1, claimedUntil) : other;
    }

    private List<ClaimedMail> lockDue(
            Connection connection, String query, Instant now, int limit, Instant claimedUntil)
            throws SQLException {
        List<ClaimedMail> mails = new ArrayList<>();
        for (boolean urgent : List.of(true, false)) {
            if (mails.size() < limit) {
                mails.addAll(
                        Sql.of(query, urgent, now, limit - mails.size())
                                .list(connection, row -> mail(row, claimedUntil)));
            }
        }
        return mails;
    }

    /** Extends the mail's lease. Returns false if another lease has replaced it. */
    boolean extend(Connection connection, ClaimedMail mail, Instant until) throws SQLException {
        return Sql.of(EXTEND, until, mail.id(), mail.claimedUntil()).update(connection) == 1;
    }

    void claim(Connection connection, Collection<UUID> ids, Instant until) throws SQLException {
        Sql.of(CLAIM, until).inList(ids).update(connection);
    }

    /** Stores the outcomes of mails, unless another lease has replaced theirs. */
    void store(Connection connection, List<MailOutcome> outcomes, Instant now) throws SQLException {
        try (PreparedStatement end = connection.prepareStatement(END);
                PreparedStatement delay = connection.prepareStatement(DELAY)) {
            for (MailOutcome outcome : outcomes) {
                Instant next = outcome.nextTry();
                if (next == null) {
                    end.setString(1, outcome.name());
                    end.setString(2, outcome.remark());
                    Columns.set(end, 3, now);
                    end.setString(4, NO_DETAILS);
                    addToBatch(end, 5, outcome.mail());
                } else {
                    Columns.set(delay, 1, next);
                    delay.setString(2, outcome.remark());
                    delay.setInt(3, outcome.mail().tries() - (outcome.countsAsTry() ? 0 : 1));
                    delay.setBoolean(4, outcome.mail().causedPause() || outcome.pausesQueue());
                    addToBatch(delay, 5, outcome.mail());
                }
            }
            end.executeBatch();
            delay.executeBatch();
        }
    }

    private static void addToBatch(PreparedStatement change, int index, ClaimedMail mail)
            throws SQLException {
        Columns.set(change, index, mail.id());
        Columns.set(change, index + 1, mail.claimedUntil());
        change.addBatch();
    }

    /**
     * Whether mails were sent after {@code since}, all of them queued after it too. A throttled
     * SMTP account would instead send nothing, or drain an older backlog.
     */
    boolean sentFreelySince(Connection connection, Instant since) throws SQLException {
        return Sql.of(OLDEST_SENT, since, since)
                .first(connection, row -> row.getBoolean(1))
                .orElseThrow();
    }

    Backlog waiting(Connection connection) throws SQLException {
        return Sql.of(WAITING)
                .first(
                        connection,
                        row ->
                                new Backlog(
                                        row.getLong("number"),
                                        Columns.instantOrNull(row, "oldest")))
                .orElseThrow();
    }

    private ClaimedMail mail(ResultSet row, Instant claimedUntil) throws SQLException {
        return new ClaimedMail(
                Columns.id(row, "id"),
                row.getString("kind"),
                Columns.idOrNull(row, "account_id"),
                row.getString("address"),
                row.getString("locale"),
                Columns.idOrNull(row, "link_id"),
                UncheckedJson.read(json, row.getString("details"), TEXTS),
                row.getInt("tries") + 1,
                Columns.instant(row, "give_up_at"),
                Columns.instantOrNull(row, "expires_at"),
                claimedUntil,
                row.getBoolean("caused_pause"),
                row.getBoolean("delay_reported"));
    }
}
