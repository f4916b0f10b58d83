/**
 * The roster: the stored members of a space, with their roles. {@link
 * com.rechain.dao.user.spaces.core.roster.RosterChanges} makes every change of a member: it writes
 * the row, the weight and the event together, under the lock of the space's roster.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.roster;

import org.jspecify.annotations.NullMarked;
