package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.weight.Weight;
import org.jspecify.annotations.Nullable;

/**
 * The new role and weight of a member. If one is null, an existing member keeps it, and a new
 * member gets the default.
 */
public record MemberChange(@Nullable SpaceRole role, @Nullable Weight weight) {}
