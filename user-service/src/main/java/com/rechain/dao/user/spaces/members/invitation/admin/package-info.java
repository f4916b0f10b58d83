/**
 * For the owners and admins of a space: {@link
 * com.rechain.dao.user.spaces.members.invitation.admin.InvitationResource} invites people, and
 * lists, revokes and resends invitations. {@link
 * com.rechain.dao.user.spaces.members.invitation.admin.ResendResource} sends all pending ones
 * again.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.invitation.admin;

import org.jspecify.annotations.NullMarked;
