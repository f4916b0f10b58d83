/**
 * Invitees: people who had an open personal invitation when a vote began, and whom its rules count
 * as eligible. They are frozen without an account. {@link
 * com.rechain.dao.voting.box.electorate.invitee.InviteeService} <i>admits</i> the account that has
 * accepted the invitation: it gives it an ordinary entry in the electorate. The reasons are in
 * docs/adr/0013-frozen-rules-and-electorate.md.
 */
@NullMarked
package com.rechain.dao.voting.box.electorate.invitee;

import org.jspecify.annotations.NullMarked;
