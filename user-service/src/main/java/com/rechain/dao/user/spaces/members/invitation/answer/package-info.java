/**
 * The invitee's side of invitations. {@link
 * com.rechain.dao.user.spaces.members.invitation.answer.InvitationAnswers} accepts or declines
 * them, from the web app, an open link or a mailed link. {@link
 * com.rechain.dao.user.spaces.members.invitation.answer.InviteeAdmissions} admits the people who
 * accept.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.invitation.answer;

import org.jspecify.annotations.NullMarked;
