package com.rechain.dao.notification.mail.smtp;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.queue.SendResult;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import jakarta.mail.Session;
import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Sends mails to the SMTP server, and keeps connections open for the next ones. */
@Singleton
class SmtpClient implements AutoCloseable {
    /** Servers and firewalls drop idle connections, sometimes silently. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(5);

    private final MailConfig config;
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().name("smtp-timer").daemon().factory());
    private final Session session;
    private final SmtpOAuthTokens tokens;
    private final RejectionStreak replies = new RejectionStreak();
    private final Deque<IdleConnection> idleNewestFirst = new ConcurrentLinkedDeque<>();

    private record IdleConnection(SmtpConnection connection, long sinceNanos) {}

    @SuppressWarnings("FutureReturnValueIgnored") // It runs until the timer is shut down.
    SmtpClient(
            MailConfig config,
            SmtpOAuthTokens tokens,
            @ConfigProperty(name = "dao.public-url") String publicUrl) {
        this.config = config;
        this.tokens = tokens;
        this.session =
                Session.getInstance(SmtpSettings.of(config, tokens.isEnabled(), publicUrl, timer));
        timer.setRemoveOnCancelPolicy(true);
        timer.scheduleWithFixedDelay(() -> closeIdle(MAX_IDLE), 1, 1, TimeUnit.SECONDS);
    }

    SendResult send(MimeMail mail, SendListener listener) {
        IdleConnection idle = idleNewestFirst.pollFirst();
        boolean mayBeStale = idle != null || tokens.hasValidToken();
        Optional<SmtpFailure> failure =
                sendOver(idle == null ? newConnection() : idle.connection(), mail, listener);
        // Retry on a new connection: many servers limit the mails per connection, and an OAuth
        // token can be revoked before it expires.
        if (failure.filter(one -> one.isBeforeRecipient() && (mayBeStale || !one.replied()))
                .isPresent()) {
            failure = sendOver(newConnection(), mail, listener);
        }
        // Retry once before a permanent refusal: the real cause may be a sending limit that ended
        // just before the server accepted the known good test recipient.
        if (failure.filter(one -> one.result() instanceof SendResult.Refused).isPresent()) {
            failure = sendOver(newConnection(), mail, listener);
        }
        return failure.map(one -> replies.recordFailure(mail.to(), one))
                .orElseGet(() -> replies.recordAccepted(mail.to()));
    }

    @PreDestroy
    @Override
    public void close() {
        closeIdle(Duration.ZERO);
        timer.shutdownNow();
    }

    private SmtpConnection newConnection() {
        return new SmtpConnection(session, config, tokens);
    }

    private Optional<SmtpFailure> sendOver(
            SmtpConnection connection, MimeMail mail, SendListener listener) {
        boolean reusable = false;
        try {
            MailAddress knownGoodRecipient = replies.goodRecipient().orElse(mail.from());
            Optional<SmtpFailure> failure = connection.send(mail, knownGoodRecipient, listener);
            if (failure.filter(SmtpFailure::refusesSignIn).isPresent()) {
                tokens.invalidate();
            }
            reusable = failure.isEmpty();
            return failure;
        } finally {
            if (reusable) {
                idleNewestFirst.addFirst(new IdleConnection(connection, System.nanoTime()));
            } else {
                connection.discard();
            }
        }
    }

    private void closeIdle(Duration longerThan) {
        for (IdleConnection idle : idleNewestFirst) {
            if (System.nanoTime() - idle.sinceNanos() >= longerThan.toNanos()
                    && idleNewestFirst.remove(idle)) {
                idle.connection().discard();
            }
        }
    }
}
