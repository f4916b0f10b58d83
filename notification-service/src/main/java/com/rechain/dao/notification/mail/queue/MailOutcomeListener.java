package com.rechain.dao.notification.mail.queue;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/** Is notified of send outcomes, inside the transaction that stores them. */
public interface MailOutcomeListener {
    void onOutcomes(Connection connection, List<MailOutcome> outcomes, Instant now)
            throws SQLException;
}
