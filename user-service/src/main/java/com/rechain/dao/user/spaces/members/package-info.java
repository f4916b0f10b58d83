/** How people join and leave a space, and the personal links that members get by mail. */
@NullMarked
package com.rechain.dao.user.spaces.members;

import org.jspecify.annotations.NullMarked;
