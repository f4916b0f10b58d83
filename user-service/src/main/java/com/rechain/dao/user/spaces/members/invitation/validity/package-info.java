/**
 * Ends unanswered invitations that are no longer valid. {@link
 * com.rechain.dao.user.spaces.members.invitation.validity.InvitationRules} has the rules. {@link
 * com.rechain.dao.user.spaces.members.invitation.validity.InvitationReview} applies them whenever
 * an invitation is sent, sent again or answered, and {@link
 * com.rechain.dao.user.spaces.members.invitation.validity.InvitationReviewTriggers} when a member
 * or an account changes. An ending is stored, so that no later change undoes it.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.invitation.validity;

import org.jspecify.annotations.NullMarked;
