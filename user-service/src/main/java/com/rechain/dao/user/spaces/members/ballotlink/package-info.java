/**
 * The personal links in mails about a vote. notification-service requests them. The recipient
 * exchanges one for an access token that reads one proposal and votes on it. A member has one row
 * of {@code mail_link} for each space, and each link token is computed from that row and the
 * proposal. So a vote writes no rows, and revoking the row revokes all links.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.ballotlink;

import org.jspecify.annotations.NullMarked;
