package com.rechain.dao.notification.mail.smtp;

import com.rechain.dao.notification.mail.queue.SendResult;
import java.util.regex.Pattern;

/**
 * Why the SMTP server did not accept a mail.
 *
 * @param replied false if the connection failed or timed out
 * @param text the server's reply with its code, or a description of the error
 * @param onlyThisRecipient whether the server is known to accept other recipients right now
 */
record SmtpFailure(Step step, boolean replied, String text, boolean onlyThisRecipient) {
    // Servers echo the mail address in replies. It is removed, so that it is not logged or stored,
    // and cannot match the patterns below.
    private static final Pattern ADDRESS = Pattern.compile("[^\\s<>]*@[^\\s<>]*");

    /** Replies that mean the SMTP account has reached a sending limit. */
    private static final Pattern LIMIT =
            anyOf(
                    "^432",
                    "^\\d{3}[ -]([45]\\.4\\.5|5\\.2\\.25\\d) ",
                    "throttling failure",
                    "too many (concurrent|connections)",
                    "send(ing)? (quota|limit|rate|paused|suspended)",
                    "unusual sending",
                    "relay quota",
                    "daily (message quota|smtp relay)",
                    "QuotaExceededException",
                    "credits exceeded");

    /** Replies that refuse the account or sender. Many servers do so only after RCPT or DATA. */
    private static final Pattern ACCOUNT =
            anyOf(
                    "^(421|454|530|534|535)",
                    "^\\d{3}[ -][45]\\.(1\\.[78]|7\\.(8|57|60)) ",
                    "sender (address|identity|verify|domain|is not|not)",
                    "from address",
                    "SendAsDenied",
                    "(address|domain) is not verified",
                    "(helo command|client host) rejected",
                    "relay(ing)? (access |is )?(denied|not )",
                    "(unable|permitted) to relay",
                    "authentication (is )?required");

    /** The codes of RFC 3463 for a mailbox that does not exist, and the words of older servers. */
    private static final Pattern NO_SUCH_MAILBOX =
            anyOf(
                    "^5\\d\\d[ -]5\\.(1\\.(1|2|3|6|10)|2\\.1) ",
                    "^(501|55[013])[ -](?!5\\.7\\.).*(no such (user|mailbox|recipient)|user unknown"
                            + "|(unknown|invalid) (user|recipient)|user not local"
                            + "|mailbox (unavailable|not found|name not allowed)"
                            + "|unroute?able address|invalid rcpt to address)");

    /** Words that suggest a temporary limit, which may affect only some recipients. */
    private static final Pattern TEMPORARY =
            anyOf("\\b(later|limit|quota|exceed|too many|temporar)");

    /** The parts of an SMTP session, in their order. */
    enum Step {
        CONNECT("Failed to connect or sign in to the SMTP server"),
        SENDER("The SMTP server did not accept the sender"),
        RECIPIENT("The SMTP server did not accept mail to the recipient"),
        CONTENT("The SMTP server did not accept the mail");

        private final String summary;

        Step(String summary) {
            this.summary = summary;
        }
    }

    /** Whether the failure came before the recipient was sent, so the mail cannot be its cause. */
    boolean isBeforeRecipient() {
        return step == Step.CONNECT || step == Step.SENDER;
    }

    boolean refusesSignIn() {
        return step == Step.CONNECT && replied;
    }

    /** The step and reply code. The reply's text is left out, because it often contains an id. */
    String kind() {
        return step + " " + text.split("\\D", 2)[0];
    }

    /**
     * Classifies the failure. A problem of the SMTP account pauses all mail. A reply's text alone
     * never makes a refusal final, because some providers report a limit like an unknown recipient.
     */
    SendResult result() {
        String reply = ADDRESS.matcher(text.strip().replaceAll("\\s+", " ")).replaceAll("…");
        String why = step.summary + ": " + reply;
        if (isBeforeRecipient() || says(LIMIT, reply)) {
            return new SendResult.Paused(why, false);
        }
        if (says(ACCOUNT, reply)) {
            return new SendResult.Paused(why, true);
        }
        if (!replied) {
            return new SendResult.Delayed(why);
        }
        return onlyThisRecipient && says(NO_SUCH_MAILBOX, reply) && !says(TEMPORARY, reply)
                ? new SendResult.Refused(why)
                : new SendResult.Rejected(why);
    }

    private boolean says(Pattern words, String reply) {
        return replied && words.matcher(reply + " ").find();
    }

    private static Pattern anyOf(String... patterns) {
        return Pattern.compile(String.join("|", patterns), Pattern.CASE_INSENSITIVE);
    }
}
