/** One person's view across all spaces: their memberships and their personal data. */
@NullMarked
package com.rechain.dao.user.spaces.personal;

import org.jspecify.annotations.NullMarked;
