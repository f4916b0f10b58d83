/**
 * Finds rows whose people may not be meant: further tables, marked rows, and those with another
 * status.
 */
@NullMarked
package com.rechain.dao.user.spaces.imports.list.group;

import org.jspecify.annotations.NullMarked;
