/** What a new space is founded with: the request, its template and its first settings. */
@NullMarked
package com.rechain.dao.user.spaces.core.space.founding;

import org.jspecify.annotations.NullMarked;
