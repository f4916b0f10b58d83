/** Finds rows that the uploader may not want: extra tables, marked rows, or another status. */
@NullMarked
package com.rechain.dao.user.spaces.imports.list.group;

import org.jspecify.annotations.NullMarked;
