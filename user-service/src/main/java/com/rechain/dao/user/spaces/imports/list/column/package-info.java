/** Finds the header of a list, and guesses from it and from the content what each column holds. */
@NullMarked
package com.rechain.dao.user.spaces.imports.list.column;

import org.jspecify.annotations.NullMarked;
