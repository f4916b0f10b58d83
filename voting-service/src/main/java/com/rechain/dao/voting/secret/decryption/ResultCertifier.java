package com.rechain.dao.voting.secret.decryption;

import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;

/** Certifies the result of a secret vote like any other. Implemented in {@code counting}. */
public interface ResultCertifier {
    /**
     * Needs a transaction. Returns false if the vote was canceled or closed since {@code row} was
     * read.
     */
    boolean publish(
            Connection connection, Box box, BoxStatus row, Function<Eligibility, Ruling> decide)
            throws SQLException;
}
