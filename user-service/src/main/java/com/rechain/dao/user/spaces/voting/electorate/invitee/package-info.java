/**
 * Invitees in an electorate: people with an open personal invitation, who can be eligible under a
 * vote's rules. voting-service reads who they are and who has accepted, and authors see how many
 * there are. Only {@code InviteeContacts} returns email addresses, for mails and for admins.
 */
@NullMarked
package com.rechain.dao.user.spaces.voting.electorate.invitee;

import org.jspecify.annotations.NullMarked;
