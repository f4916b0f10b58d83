package com.rechain.dao.notification.mail.queue;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.platform.time.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The next state of a mail after an attempt to send it.
 *
 * @param name the outcome's label in metrics; also the state of a mail that has ended
 * @param remark why it was not sent; empty if it was
 * @param nextTry null if it is not tried again
 */
public record MailOutcome(ClaimedMail mail, String name, String remark, @Nullable Instant nextTry) {
    private static final int MAX_REMARK_LENGTH = 300;

    /**
     * Computes the outcome of an attempt. A mail that has failed for too long is given up.
     *
     * @param otherMailIsAccepted whether the server accepts other mail without throttling. If not,
     *     a rejection may be due to a sending limit of the SMTP account, and the mail is kept
     */
    static MailOutcome of(
            AttemptedMail tried, boolean otherMailIsAccepted, MailConfig config, Instant now) {
        ClaimedMail mail = tried.mail();
        return switch (tried.result()) {
            case SendResult.Sent _ -> new MailOutcome(mail, "SENT", "", null);
            case SendResult.Refused(String why) -> ended(mail, "REFUSED", why);
            case SendResult.Dropped(String why) -> ended(mail, "DROPPED", why);
            case SendResult.Paused(String why, boolean _) -> retried(mail, "PAUSED", why, now);
            case SendResult.Postponed(String why) -> retried(mail, "POSTPONED", why, now);
            case SendResult.Delayed(String why) -> delayed(mail, why, true, config, now);
            case SendResult.Rejected(String why) ->
                    delayed(mail, why, otherMailIsAccepted, config, now);
        };
    }

    private static MailOutcome delayed(
            ClaimedMail mail, String why, boolean mayGiveUp, MailConfig config, Instant now) {
        ExponentialBackoff backoff =
                new ExponentialBackoff(config.firstPause(), config.longestPause());
        Instant next = now.plus(backoff.after(mail.tries()));
        return mayGiveUp
                        && next.isAfter(mail.giveUpAt())
                        && hasExhaustedRetries(mail, backoff, config)
                ? ended(mail, "GIVEN_UP", why)
                : retried(mail, "DELAYED", why, next);
    }

    boolean pausesQueue() {
        return name.equals("PAUSED");
    }

    /** Whether the mail has ended, or has failed often enough to report the delay. */
    public boolean isWorthReporting() {
        return nextTry == null
                || (countsAsTry() && mail.tries() >= InvitationMailReports.DELAYED_AFTER_TRIES);
    }

    boolean countsAsTry() {
        return !pausesQueue() && !name.equals("POSTPONED");
    }

    /** Sums only the backoff between the mail's own attempts, not its time in the queue. */
    private static boolean hasExhaustedRetries(
            ClaimedMail mail, ExponentialBackoff backoff, MailConfig config) {
        Duration totalBackoff = Duration.ZERO;
        for (int failures = 1; failures <= mail.tries(); failures++) {
            totalBackoff = totalBackoff.plus(backoff.after(failures));
        }
        return totalBackoff.compareTo(config.giveUpAfter()) > 0;
    }

    private static MailOutcome retried(ClaimedMail mail, String name, String why, Instant next) {
        Instant expiresAt = mail.expiresAt();
        return expiresAt != null && next.isAfter(expiresAt)
                ? ended(mail, "GIVEN_UP", why)
                : new MailOutcome(mail, name, shortened(why), next);
    }

    private static MailOutcome ended(ClaimedMail mail, String name, String why) {
        return new MailOutcome(mail, name, shortened(why), null);
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= MAX_REMARK_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_REMARK_LENGTH));
    }
}
