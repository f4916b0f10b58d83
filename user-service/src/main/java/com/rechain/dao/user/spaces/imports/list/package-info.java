/**
 * Reads lists of people, for invitations and for weights.
 *
 * <p>{@link com.rechain.dao.user.spaces.imports.list.ListReader} turns a file into rows ({@code
 * file}), finds the header and the meaning of each column ({@code column}), finds rows to skip
 * ({@code group}), and reads the cells ({@code cell}). Every row ends in the {@link
 * com.rechain.dao.user.spaces.imports.list.PeopleList} as a line, or as left out with a reason.
 * Anything ambiguous becomes a {@link com.rechain.dao.user.spaces.imports.list.Question}. A preview
 * shows this list, and sending uses it.
 */
@NullMarked
package com.rechain.dao.user.spaces.imports.list;

import org.jspecify.annotations.NullMarked;
