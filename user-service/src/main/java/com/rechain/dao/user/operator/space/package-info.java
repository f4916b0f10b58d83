/**
 * Spaces as operators see them: {@link com.rechain.dao.user.operator.space.PlatformSpaceResource}
 * closes them, opens them again and changes their limits. {@link
 * com.rechain.dao.user.spaces.core.limit} enforces both.
 */
@NullMarked
package com.rechain.dao.user.operator.space;

import org.jspecify.annotations.NullMarked;
