/**
 * Decides who gets a new invitation: {@link
 * com.rechain.dao.user.spaces.members.invitation.sending.SingleInvitations} invites one chosen
 * person, and {@link com.rechain.dao.user.spaces.members.invitation.sending.BulkInvitations}
 * invites the people in a list who are new to the space.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.invitation.sending;

import org.jspecify.annotations.NullMarked;
