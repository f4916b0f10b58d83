package com.rechain.dao.user.spaces.members.standing;

import jakarta.validation.constraints.NotNull;
import java.util.UUID;

/** An account and a space that another service asks about. */
public record AccountInSpace(@NotNull UUID spaceId, @NotNull UUID accountId) {}
