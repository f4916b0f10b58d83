/** Finds public profiles by handle or id. */
@NullMarked
package com.rechain.dao.user.identity.people;

import org.jspecify.annotations.NullMarked;
