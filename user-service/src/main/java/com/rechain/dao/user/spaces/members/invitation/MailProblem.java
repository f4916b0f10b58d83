package com.rechain.dao.user.spaces.members.invitation;

import org.jspecify.annotations.Nullable;

/** Why the latest mail about an invitation has not been delivered. */
public enum MailProblem {
    /** The mail server has not accepted it yet. It will be retried. */
    DELAYED,
    /** The mail server says that the address does not exist. */
    REFUSED,
    /** The mail server did not accept it before the retries ran out. */
    GIVEN_UP,
    /** Sending mail is disabled on this installation. */
    TURNED_OFF,
    /** The invited account has no confirmed address. It sees the invitation in the app. */
    NO_ADDRESS,
    /** The person has turned off mails about invitations. */
    UNSUBSCRIBED;

    /** The column value for a delayed mail that was delivered after all. */
    static final String SENT = "SENT";

    /** Selects the invitations of the table {@code i} that have a problem and no answer. */
    public static final String CONDITION =
            "i.mail_state IN ('DELAYED', 'REFUSED', 'GIVEN_UP', 'TURNED_OFF', 'NO_ADDRESS', 'UNSUBSCRIBED') AND i.state = 'PENDING'";

    /** The problem that the column {@code mail_state} names; null if there is none. */
    static @Nullable MailProblem of(@Nullable String mailState) {
        return mailState == null || mailState.equals(SENT) ? null : valueOf(mailState);
    }
}
