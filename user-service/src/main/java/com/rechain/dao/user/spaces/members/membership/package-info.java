/**
 * Lets people join and leave spaces, and sets the roles and weights of members. {@link
 * com.rechain.dao.user.spaces.core.roster} stores them, and {@link
 * com.rechain.dao.user.spaces.members.membership.removal} removes and bans people. How people join
 * depends on the space: at once, by a request ({@link com.rechain.dao.user.spaces.members.joining})
 * or by an invitation ({@link com.rechain.dao.user.spaces.members.invitation}).
 */
@NullMarked
package com.rechain.dao.user.spaces.members.membership;

import org.jspecify.annotations.NullMarked;
