package com.rechain.dao.notification.mail.queue;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/** Stores more about attempts to send mails, in the transaction that stores their outcomes. */
public interface MailOutcomeListener {
    void onOutcomes(Connection connection, List<MailOutcome> outcomes, Instant now)
            throws SQLException;
}
