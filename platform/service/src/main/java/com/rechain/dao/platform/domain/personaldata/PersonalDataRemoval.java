package com.rechain.dao.platform.domain.personaldata;

import java.util.UUID;

/**
 * Removes what a feature stores about a person. Every implementation runs in the transaction that
 * applies the event of user-service.
 */
public interface PersonalDataRemoval {
    /** Removes what identifies the person, because the account was closed. */
    void remove(UUID personId);

    /**
     * Revokes access that works without signing in, because the account was suspended. The
     * account's data stay.
     */
    default void endAccess(UUID personId) {}
}
