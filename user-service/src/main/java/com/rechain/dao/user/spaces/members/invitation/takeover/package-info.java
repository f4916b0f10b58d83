/**
 * Lets the reader of an address take over the membership that a space keeps for it. The desk of a
 * meeting keeps one for an invitee, and an admin for a member without an address. {@link
 * com.rechain.dao.user.spaces.members.invitation.takeover.Takeovers} has the rules.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.invitation.takeover;

import org.jspecify.annotations.NullMarked;
