/**
 * The member numbers and postal addresses that a space keeps for its members and invitees. This
 * package depends on no other feature of spaces, so that all can use it.
 */
@NullMarked
package com.rechain.dao.user.spaces.register;

import org.jspecify.annotations.NullMarked;
