package com.rechain.dao.notification.mail.queue;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.All;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;

/**
 * The queue of unsent mails. An instance leases the mails that it sends. If it crashes, they become
 * due again when the lease expires.
 */
@ApplicationScoped
public class MailQueue {
    private static final Logger LOG = Logger.getLogger(MailQueue.class);

    private static final String ANY_DUE =
            "SELECT 1 FROM mail WHERE urgent IN (TRUE, FALSE) AND due_at <= ?";

    private final Primary primary;
    private final MailRows rows;
    private final MailRateLimit rateLimit;
    private final InvitationMailReports reports;
    private final List<MailOutcomeListener> listeners;
    private final MailConfig config;
    private final MeterRegistry metrics;
    private final Clock clock;
    private final AtomicLong waiting = new AtomicLong();
    private final AtomicLong paused = new AtomicLong();
    private final AtomicLong oldestAgeSeconds = new AtomicLong();

    MailQueue(
            Primary primary,
            MailRows rows,
            MailRateLimit rateLimit,
            InvitationMailReports reports,
            @All List<MailOutcomeListener> listeners,
            MailConfig config,
            MeterRegistry metrics,
            Clock clock) {
        this.primary = primary;
        this.rows = rows;
        this.rateLimit = rateLimit;
        this.reports = reports;
        this.listeners = listeners;
        this.config = config;
        this.metrics = metrics;
        this.clock = clock;
        metrics.gauge("dao.mail.waiting", waiting);
        metrics.gauge("dao.mail.paused", paused);
        metrics.gauge("dao.mail.oldest.age.seconds", oldestAgeSeconds);
    }

    /** Builds a query that returns a row if any mail is due. */
    public static Sql anyDue(Instant now) {
        return Sql.of(ANY_DUE, now);
    }

    /** Whether a mail is due. It costs less than a claim that finds none. */
    public boolean hasDue() {
        return anyDue(clock.instant()).add(" LIMIT 1").exists(primary);
    }

    /** Queues a mail that is not a notification, in the current transaction. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void request(MailRequest mail) {
        Instant now = clock.instant();
        Instant latestGiveUpAt = now.plus(config.giveUpAfter());
        Instant expiresAt = mail.expiresAt();
        Instant giveUpAt =
                expiresAt != null && expiresAt.isBefore(latestGiveUpAt)
                        ? expiresAt
                        : latestGiveUpAt;
        primary.call(connection -> rows.insertRequested(connection, mail, giveUpAt, now));
    }

    /**
     * Leases due mails, as many as the rate limit allows and one at a time during a pause. Urgent
     * mails, such as sign-in links, come first.
     */
    @Transactional
    public List<ClaimedMail> claim(int limit) {
        Instant now = clock.instant();
        Instant until = leaseEnd(now);
        return primary.call(connection -> {
            List<ClaimedMail> mails = rateLimit.admit(connection, limit, now, until);
            if (!mails.isEmpty()) {
                rows.claim(connection, mails.stream().map(ClaimedMail::id).toList(), until);
            }
            return mails;
        });
    }

    /**
     * Extends the mail's lease if it could expire during the next wait for the SMTP server. Returns
     * empty if the mail has been claimed again meanwhile.
     */
    public Optional<ClaimedMail> keepLease(ClaimedMail mail) {
        Instant needed = clock.instant().plus(config.timeout().multipliedBy(2));
        if (needed.isBefore(mail.claimedUntil())) {
            return Optional.of(mail);
        }
        Instant until = leaseEnd(needed);
        return primary.transact(connection -> rows.extend(connection, mail, until))
                ? Optional.of(mail.withLease(until))
                : Optional.empty();
    }

    /** Stores the results of send attempts, and gives up mails that have failed for too long. */
    public void recordResults(List<AttemptedMail> tried) {
        Instant now = clock.instant();
        primary.transact(
                        connection -> {
                            MailRateLimit.PauseEffect verdict =
                                    rateLimit.applyResults(connection, tried, now);
                            boolean otherMailIsAccepted =
                                    isOtherMailAccepted(connection, verdict.tried(), now);
                            List<MailOutcome> outcomes =
                                    verdict.tried().stream()
                                            .map(one ->
                                                    MailOutcome.of(
                                                            one, otherMailIsAccepted, config, now))
                                            .toList();
                            rows.store(connection, outcomes, now);
                            reports.add(connection, outcomes);
                            for (MailOutcomeListener listener : listeners) {
                                listener.onOutcomes(connection, outcomes, now);
                            }
                            reports.addPaused(connection, verdict.failures(), now);
                            return outcomes;
                        })
                .forEach(this::report);
    }

    /** Whether the server accepts other mail. False unless a rejected mail is overdue. */
    private boolean isOtherMailAccepted(
            Connection connection, List<AttemptedMail> tried, Instant now) throws SQLException {
        return tried.stream()
                        .anyMatch(one ->
                                one.result() instanceof SendResult.Rejected
                                        && now.isAfter(one.mail().giveUpAt()))
                && rows.sentFreelySince(connection, now.minus(config.giveUpAfter().dividedBy(2)));
    }

    /** The end of a lease. It identifies the lease, so it is cut to the column's precision. */
    private Instant leaseEnd(Instant start) {
        return start.plus(config.lease()).truncatedTo(ChronoUnit.MICROS);
    }

    private void report(MailOutcome outcome) {
        metrics.counter("dao.mail", "outcome", outcome.name()).increment();
        ClaimedMail mail = outcome.mail();
        switch (outcome.name()) {
            case "REFUSED" ->
                    LOG.warnf(
                            "Mail %s (%s) was refused: %s",
                            mail.id(), mail.kind(), outcome.remark());
            case "GIVEN_UP" ->
                    LOG.errorf(
                            "Gave up mail %s (%s) after %d tries: %s",
                            mail.id(), mail.kind(), mail.tries(), outcome.remark());
            default ->
                    LOG.debugf(
                            "Mail %s (%s): %s %s",
                            mail.id(), mail.kind(), outcome.name(), outcome.remark());
        }
    }

    MailQueueView state() {
        MailRows.Backlog backlog = primary.call(rows::waiting);
        return new MailQueueView(
                backlog.number(),
                backlog.oldest(),
                backlog.number() > 0 && primary.call(rateLimit::isPaused));
    }

    @Scheduled(every = "15s")
    void measure() {
        MailQueueView state = state();
        waiting.set(state.waiting());
        paused.set(state.paused() ? 1 : 0);
        Instant oldest = state.oldestAt();
        oldestAgeSeconds.set(
                oldest == null ? 0 : Duration.between(oldest, clock.instant()).toSeconds());
    }
}
