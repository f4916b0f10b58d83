/**
 * The member register of a space: member numbers, postal addresses, and memberships that are
 * reserved for the owner of an email address. This package depends on no other feature of spaces,
 * so that all can use it.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.register;

import org.jspecify.annotations.NullMarked;
