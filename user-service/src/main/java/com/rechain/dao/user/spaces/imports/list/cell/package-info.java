/** Reads single cells of a list: people, numbers, roles, languages and the names of columns. */
@NullMarked
package com.rechain.dao.user.spaces.imports.list.cell;

import org.jspecify.annotations.NullMarked;
