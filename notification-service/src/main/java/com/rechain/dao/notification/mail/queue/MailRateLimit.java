package com.rechain.dao.notification.mail.queue;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Enforces the mail queue's rate limit, and pauses the queue while the SMTP server accepts no mail.
 * During a pause, only one test mail (the probe) is sent at a time. All instances share this state
 * in one database row.
 */
@ApplicationScoped
class MailRateLimit {
    private static final Logger LOG = Logger.getLogger(MailRateLimit.class);
    private static final String READ =
            "SELECT next_at, failures, mail_id FROM mail_sending WHERE id = 1";
    private static final String LOCK = READ + " FOR UPDATE";
    private static final String WRITE =
            "UPDATE mail_sending SET next_at = ?, failures = ?, mail_id = ? WHERE id = 1";

    private final MailRows rows;
    private final MailConfig config;

    /** Whether the queue was paused at the last claim, so that a probe may be in flight. */
    private volatile boolean sawPause;

    MailRateLimit(MailRows rows, MailConfig config) {
        this.rows = rows;
        this.config = config;
    }

    /**
     * The effect of some send results on the queue.
     *
     * @param tried the results to store
     * @param failures the consecutive failures; 0 unless these results began or prolonged a pause
     */
    record PauseEffect(List<AttemptedMail> tried, int failures) {}

    boolean isPaused(Connection connection) throws SQLException {
        return read(connection, READ).isPaused();
    }

    /** Locks as many due mails as may be sent now, up to the given maximum. */
    List<ClaimedMail> admit(Connection connection, int limit, Instant now, Instant leaseEnd)
            throws SQLException {
        int mailsPerMinute = config.perMinute();
        if (!config.enabled() || (mailsPerMinute == 0 && !isPaused(connection))) {
            sawPause = false;
            return rows.lockDue(connection, now, limit, leaseEnd);
        }
        SendingState state = read(connection, LOCK);
        sawPause = state.isPaused();
        int allowed = (int) Math.min(limit, state.allowed(mailsPerMinute, now));
        if (allowed == 0) {
            return List.of();
        }
        if (state.isPaused()) {
            List<ClaimedMail> probe = rows.lockProbe(connection, now, leaseEnd);
            if (!probe.isEmpty()) {
                write(connection, state.probing(probe.getFirst()));
            }
            return probe;
        }
        List<ClaimedMail> mails = rows.lockDue(connection, now, allowed, leaseEnd);
        if (!mails.isEmpty() && mailsPerMinute > 0) {
            write(connection, state.claimed(mails.size(), mailsPerMinute, now));
        }
        return mails;
    }

    /** Starts, extends or ends the pause according to these results. */
    PauseEffect applyResults(Connection connection, List<AttemptedMail> tried, Instant now)
            throws SQLException {
        if (!sawPause
                && tried.stream().noneMatch(one -> one.result() instanceof SendResult.Paused)) {
            return new PauseEffect(tried, 0);
        }
        SendingState before = read(connection, LOCK);
        SendingState state = before;
        List<AttemptedMail> judged = new ArrayList<>();
        for (AttemptedMail one : tried) {
            AttemptedMail blamed = before.isPaused() ? one : rejectIfPausedBefore(one);
            SendingState next = state.after(blamed, config, now);
            log(state, next, blamed.result());
            judged.add(blamed);
            state = next;
        }
        write(connection, state);
        return new PauseEffect(judged, state.failures() > before.failures() ? state.failures() : 0);
    }

    /**
     * Treats a mail that pauses the queue for a second time as rejected: the server accepted other
     * mail in between, so the SMTP account is not the cause.
     */
    private static AttemptedMail rejectIfPausedBefore(AttemptedMail tried) {
        return tried.result() instanceof SendResult.Paused(String why, boolean mayBeThisMail)
                        && mayBeThisMail
                        && tried.mail().causedPause()
                ? new AttemptedMail(tried.mail(), new SendResult.Rejected(why))
                : tried;
    }

    private static void log(SendingState before, SendingState after, SendResult result) {
        if (after.failures() > before.failures() && result instanceof SendResult.Paused paused) {
            LOG.errorf(
                    "All mail is paused; will retry at %s. %s",
                    after.nextAt().truncatedTo(ChronoUnit.SECONDS), paused.why());
        } else if (before.isPaused() && !after.isPaused()) {
            LOG.info("The SMTP server accepts mail again; the pause has ended");
        }
    }

    private static SendingState read(Connection connection, String query) throws SQLException {
        return Sql.of(query)
                .first(
                        connection,
                        row ->
                                new SendingState(
                                        Columns.instant(row, "next_at"),
                                        row.getInt("failures"),
                                        Columns.idOrNull(row, "mail_id")))
                .orElseThrow();
    }

    private static void write(Connection connection, SendingState state) throws SQLException {
        Sql.of(WRITE, state.nextAt(), state.failures(), state.probe()).update(connection);
    }
}
