/**
 * What operators of the platform allow a space: whether it is closed, and its limits. {@link
 * com.rechain.dao.user.spaces.core.limit.SpaceLimits} refuses what is beyond that. This package
 * depends on no other feature, so that all can use it.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.limit;

import org.jspecify.annotations.NullMarked;
