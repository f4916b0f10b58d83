/**
 * Lets the owner of an email address take over the membership that is reserved for it. Checking an
 * invitee in at a meeting reserves one, as does entering an email for a member who had none. {@link
 * com.rechain.dao.user.spaces.members.invitation.takeover.MembershipTakeovers} has the rules.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.invitation.takeover;

import org.jspecify.annotations.NullMarked;
