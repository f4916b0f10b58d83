package com.rechain.dao.notification.mail.smtp;

import com.rechain.dao.notification.mail.queue.SendResult;
import com.rechain.dao.notification.mail.smtp.SmtpFailure.Step;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Pauses the queue when the server rejects several recipients in a row with the same reply code,
 * which suggests a problem of the SMTP account. Each instance counts separately. Thread-safe.
 */
final class RejectionStreak {
    private static final int MAX_REJECTIONS_IN_A_ROW = 3;

    private final Set<String> rejected = new HashSet<>();
    private String kind = "";
    private @Nullable MailAddress lastAccepted;

    /** A recipient that the server should accept; empty until it has accepted one. */
    synchronized Optional<MailAddress> goodRecipient() {
        return Optional.ofNullable(lastAccepted);
    }

    synchronized SendResult recordAccepted(MailAddress to) {
        rejected.clear();
        if (!to.needsUtf8()) {
            lastAccepted = to;
        }
        return new SendResult.Sent();
    }

    synchronized SendResult recordFailure(MailAddress to, SmtpFailure failure) {
        SendResult result = failure.result();
        if (failure.onlyThisRecipient() || !(result instanceof SendResult.Rejected(String why))) {
            return result;
        }
        if (!failure.kind().equals(kind)) {
            kind = failure.kind();
            rejected.clear();
        }
        if (rejected.size() < MAX_REJECTIONS_IN_A_ROW) {
            rejected.add(to.text());
        }
        boolean knownGoodRecipientRejected =
                failure.step() == Step.RECIPIENT && lastAccepted != null;
        return rejected.size() < MAX_REJECTIONS_IN_A_ROW
                ? result
                : new SendResult.Paused(
                        "Several recipients in a row were rejected alike. " + why,
                        !knownGoodRecipientRejected);
    }
}
