/**
 * What a space keeps about the people in its register: member numbers, postal addresses, and the
 * memberships that wait for the reader of an address. This package depends on no other feature of
 * spaces, so that all can use it.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.register;

import org.jspecify.annotations.NullMarked;
