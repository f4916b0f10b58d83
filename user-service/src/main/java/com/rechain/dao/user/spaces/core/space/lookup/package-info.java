/**
 * Finds spaces by id or slug and checks that the caller may see them. Responses for spaces that are
 * not private are cached.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.space.lookup;

import org.jspecify.annotations.NullMarked;
