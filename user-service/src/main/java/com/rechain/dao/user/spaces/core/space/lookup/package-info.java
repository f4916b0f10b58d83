/**
 * Finds spaces by id or slug and shows them to those who may see them. Spaces that are not private
 * are cached as ready responses.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.space.lookup;

import org.jspecify.annotations.NullMarked;
