/** Tells notification-service who is a member, has asked to join or is invited, before it mails. */
@NullMarked
package com.rechain.dao.user.spaces.members.standing;

import org.jspecify.annotations.NullMarked;
