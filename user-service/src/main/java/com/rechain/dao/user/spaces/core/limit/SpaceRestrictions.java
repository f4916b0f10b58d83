package com.rechain.dao.user.spaces.core.limit;

import org.jspecify.annotations.Nullable;

/**
 * The current limits of a space, and whether operators have closed it.
 *
 * @param closedReason why the space is closed; null if it is open
 */
public record SpaceRestrictions(@Nullable String closedReason, Limits limits) {}
