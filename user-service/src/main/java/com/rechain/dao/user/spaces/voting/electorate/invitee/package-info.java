/**
 * Invitees in an electorate: people with an open personal invitation, whom the rules of a vote can
 * count as eligible. Tells voting-service who they are and who has accepted, and authors how many
 * there are. Only {@code InviteeContacts} gives out addresses, for mails and for admins.
 */
@NullMarked
package com.rechain.dao.user.spaces.voting.electorate.invitee;

import org.jspecify.annotations.NullMarked;
