/** Lists the change log of a space. */
@NullMarked
package com.rechain.dao.user.spaces.governance.changehistory;

import org.jspecify.annotations.NullMarked;
