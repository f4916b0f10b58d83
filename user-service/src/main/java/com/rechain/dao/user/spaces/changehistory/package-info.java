/** Lists the change log of a space. */
@NullMarked
package com.rechain.dao.user.spaces.changehistory;

import org.jspecify.annotations.NullMarked;
