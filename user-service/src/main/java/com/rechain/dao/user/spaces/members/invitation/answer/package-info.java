/**
 * For the people who are invited: {@link
 * com.rechain.dao.user.spaces.members.invitation.answer.InvitationAnswers} takes their answers, in
 * the web app, by an open link or by the link in a mail. {@link
 * com.rechain.dao.user.spaces.members.invitation.answer.Admissions} makes those members who accept.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.invitation.answer;

import org.jspecify.annotations.NullMarked;
