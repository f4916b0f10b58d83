package com.rechain.dao.user.spaces.core.changelog;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A value of a space or of one of its members, before and after a change.
 *
 * @param before null if the person became a member by this change
 */
public record LoggedChange(
        ChangeKind kind, @Nullable UUID accountId, @Nullable Object before, Object after) {}
