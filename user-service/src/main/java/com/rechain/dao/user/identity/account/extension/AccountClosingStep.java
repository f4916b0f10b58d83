package com.rechain.dao.user.identity.account.extension;

import java.util.List;
import java.util.UUID;

/**
 * Removes what depends on an account when the account is closed or suspended. Every implementation
 * runs in the transaction that closes the account.
 */
public interface AccountClosingStep {
    /** Readable reasons why the account cannot be closed yet; empty if it can be closed. */
    default List<String> obstacles(UUID accountId) {
        return List.of();
    }

    /** Removes what belongs to the account. */
    void close(UUID accountId);

    /** Ends the user's access when the account is suspended. The account keeps its data. */
    default void suspend(UUID accountId) {}
}
