package com.rechain.dao.user.spaces.core.limit;

import org.jspecify.annotations.Nullable;

/**
 * What operators allow a space now.
 *
 * @param closedReason why the space is closed; null if it is open
 */
public record SpaceTerms(@Nullable String closedReason, Limits limits) {}
