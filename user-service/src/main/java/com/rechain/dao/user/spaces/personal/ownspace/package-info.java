/** Lists the spaces that a person belongs to, with their role in each. */
@NullMarked
package com.rechain.dao.user.spaces.personal.ownspace;

import org.jspecify.annotations.NullMarked;
