package com.rechain.dao.user.identity.account;

import java.util.UUID;

/** Passes a way to sign in from an unused account to the account of a member without an address. */
public interface AccountMergeStep {

    /** Runs in the transaction that then closes {@code from}. */
    void pass(UUID from, UUID to);
}
