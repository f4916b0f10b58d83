/**
 * Spaces, also called DAOs: creating them, and changing their names and visibility. {@link
 * com.rechain.dao.user.spaces.core.space.lookup} finds and shows them.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.space;

import org.jspecify.annotations.NullMarked;
