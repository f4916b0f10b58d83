/**
 * Lets the owner of an email address take over the membership that is reserved for it. A meeting's
 * check-in desk reserves one for an invitee, and an admin for a member without an email address.
 * {@link com.rechain.dao.user.spaces.members.invitation.takeover.Takeovers} has the rules.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.invitation.takeover;

import org.jspecify.annotations.NullMarked;
