package com.rechain.dao.notification.mail.queue;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.platform.time.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The mail queue's rate limit and pause state, which all instances share. During a pause they send
 * one mail at a time, the probe, until the SMTP server accepts one.
 *
 * @param nextAt no mail is claimed before this moment
 * @param failures the number of consecutive failures; 0 if the queue is not paused
 * @param probe the mail that is being tried during a pause
 */
record SendingState(Instant nextAt, int failures, @Nullable UUID probe) {
    private static final Duration MAX_PAUSE = Duration.ofMinutes(5);

    /** Instances poll once a second, so up to one second's allowance can be used at once. */
    private static final Duration BURST = Duration.ofSeconds(1);

    boolean isPaused() {
        return failures > 0;
    }

    /** How many mails may be claimed now. */
    long allowed(int perMinute, Instant now) {
        if (isPaused()) {
            return nextAt.isAfter(now) ? 0 : 1;
        }
        if (perMinute == 0) {
            return Long.MAX_VALUE;
        }
        return nextAt.isAfter(now)
                ? 0
                : Duration.between(allowanceStart(now), now).dividedBy(interval(perMinute)) + 1;
    }

    /** The state after {@code mails} were claimed at a limited rate. */
    SendingState claimed(int mails, int perMinute, Instant now) {
        return new SendingState(
                allowanceStart(now).plus(interval(perMinute).multipliedBy(mails)), 0, null);
    }

    /** The state after a probe was claimed. If its sender crashes, the next waits out the lease. */
    SendingState probing(ClaimedMail mail) {
        return new SendingState(mail.claimedUntil(), failures, mail.id());
    }

    /** The state after an attempt. Mails in flight when the pause began do not change it. */
    SendingState after(AttemptedMail tried, MailConfig config, Instant now) {
        boolean isProbe = tried.mail().id().equals(probe);
        if (tried.result() instanceof SendResult.Paused paused && (isProbe || !isPaused())) {
            Duration longest = config.longestPause();
            ExponentialBackoff pause =
                    new ExponentialBackoff(
                            config.firstPause(),
                            longest.compareTo(MAX_PAUSE) < 0 ? longest : MAX_PAUSE);
            // Keep the pause short if this mail may be the cause, or each bad mail costs 5 minutes.
            boolean inDoubt = paused.mayBeThisMail() && !tried.mail().causedPause();
            return new SendingState(
                    now.plus(pause.after(inDoubt ? 1 : failures + 1)), failures + 1, null);
        }
        if (!isProbe) {
            return this;
        }
        return new SendingState(
                now, tried.result() instanceof SendResult.Sent ? 0 : failures, null);
    }

    private Instant allowanceStart(Instant now) {
        Instant earliest = now.minus(BURST);
        return nextAt.isBefore(earliest) ? earliest : nextAt;
    }

    private static Duration interval(int perMinute) {
        return Duration.ofMinutes(1).dividedBy(perMinute);
    }
}
