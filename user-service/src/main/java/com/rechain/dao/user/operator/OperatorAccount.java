package com.rechain.dao.user.operator;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An active account with the fields that decide whether it is a platform operator.
 *
 * @param hasFormerHandle whether this handle belonged to an operator who closed their account; if
 *     so, listing it in the configuration grants nothing
 * @param appointedBy null if no operator has appointed this user
 */
record OperatorAccount(
        UUID id,
        String handle,
        boolean hasFormerHandle,
        String displayName,
        String emailKey,
        boolean isEmailConfirmed,
        @Nullable UUID appointedBy,
        @Nullable Instant appointedAt) {
    boolean isAppointed() {
        return appointedBy != null;
    }

    OperatorView view(boolean byConfiguration) {
        return new OperatorView(id, handle, displayName, byConfiguration, appointedBy, appointedAt);
    }
}
