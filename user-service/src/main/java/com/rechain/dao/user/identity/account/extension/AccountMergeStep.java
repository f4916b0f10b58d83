package com.rechain.dao.user.identity.account.extension;

import java.util.UUID;

/** Moves a sign-in method from an unused account to that of a member without an email address. */
public interface AccountMergeStep {

    /** Moves the data. Runs in the transaction that then closes {@code from}. */
    void transfer(UUID from, UUID to);
}
