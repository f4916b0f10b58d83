/**
 * Invitations to spaces. {@link com.rechain.dao.user.spaces.members.invitation.Invitations} writes
 * them: for an account, for an email address, or as an open link. {@link
 * com.rechain.dao.user.spaces.members.invitation.validity} ends those that are no longer valid, and
 * {@link com.rechain.dao.user.spaces.members.invitation.sending} decides who gets a new one. {@link
 * com.rechain.dao.user.spaces.members.invitation.admin} is for the owners and admins who invite,
 * {@link com.rechain.dao.user.spaces.members.invitation.list} imports large lists, and {@link
 * com.rechain.dao.user.spaces.members.invitation.answer} lets people accept or decline.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.invitation;

import org.jspecify.annotations.NullMarked;
