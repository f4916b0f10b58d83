/**
 * The limits that operators set for a space, and whether they have closed it. {@link
 * com.rechain.dao.user.spaces.core.limit.SpaceLimits} enforces both. This package depends on no
 * other feature, so that all can use it.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.limit;

import org.jspecify.annotations.NullMarked;
