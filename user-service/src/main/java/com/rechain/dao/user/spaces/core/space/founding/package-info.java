/** The inputs for creating a space: the request, its template and its first settings. */
@NullMarked
package com.rechain.dao.user.spaces.core.space.founding;

import org.jspecify.annotations.NullMarked;
