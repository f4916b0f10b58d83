package com.rechain.dao.notification;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemType;
import java.time.Duration;

/** The errors that only this service responds with. Their codes are part of the API contract. */
public enum NotificationProblem implements ProblemType {
    WEBHOOKS_OFF(409, "Webhooks are turned off on this platform"),
    TOO_MANY_WEBHOOKS(409, "The space has reached the limit of webhooks"),
    MEMBERSHIP_UNKNOWN(503, "Your membership cannot be checked at the moment");

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final int status;
    private final String title;

    NotificationProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    /** The problem of a request that depends on a membership while user-service is unreachable. */
    public static Problem membershipUnknown() {
        return MEMBERSHIP_UNKNOWN
                .with(
                        "Your membership in the space cannot be checked at the moment. Nothing was changed. Try again soon.")
                .retryAfter(RETRY_AFTER);
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public String title() {
        return title;
    }
}
