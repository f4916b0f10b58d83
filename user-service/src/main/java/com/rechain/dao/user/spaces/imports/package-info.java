/** Reads lists of people from files, and imports weights and members without an email address. */
@NullMarked
package com.rechain.dao.user.spaces.imports;

import org.jspecify.annotations.NullMarked;
