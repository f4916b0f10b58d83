/**
 * Removes members from a space and bans people, each with a reason. Removed people come back only
 * if an owner or admin agrees, and banned ones only after the ban is lifted.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.membership.removal;

import org.jspecify.annotations.NullMarked;
