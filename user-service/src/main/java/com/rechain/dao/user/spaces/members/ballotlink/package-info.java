/**
 * The personal links in mails about a vote. notification-service asks for them. The recipient
 * exchanges one for an access token that reads one proposal and votes on it. A member has one row
 * of {@code mail_link} for each space, and each token is computed from that row and the proposal.
 * So a vote writes no rows, and revoking the row ends all links.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.ballotlink;

import org.jspecify.annotations.NullMarked;
