package com.rechain.dao.user.identity.account.lookup;

/** Whether an account may be used. */
public enum AccountStatus {
    ACTIVE,
    /** Keeps its data, but its user cannot sign in. */
    SUSPENDED,
    /** Closed by its owner. The personal data has been removed. */
    DELETED
}
