package com.rechain.dao.user.identity.account.extension;

import java.util.UUID;

/** Moves one sign-in method to the surviving account when two accounts are merged. */
public interface AccountMergeStep {

    /** Moves the data. Runs in the transaction that then closes {@code from}. */
    void transfer(UUID from, UUID to);
}
