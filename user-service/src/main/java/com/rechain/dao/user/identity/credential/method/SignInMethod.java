package com.rechain.dao.user.identity.credential.method;

import java.util.List;
import java.util.UUID;

/** A way to sign in, such as by a password. An account must keep at least one that works. */
public interface SignInMethod {
    /**
     * The ids of the account's credentials of this kind, read from the primary. Omits credentials
     * that the current configuration makes unusable.
     */
    List<UUID> usableCredentialIds(UUID accountId);
}
