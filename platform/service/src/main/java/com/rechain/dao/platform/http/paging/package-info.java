/** Pages of lists, read by keyset: limits, cursors and the pages themselves. */
@NullMarked
package com.rechain.dao.platform.http.paging;

import org.jspecify.annotations.NullMarked;
