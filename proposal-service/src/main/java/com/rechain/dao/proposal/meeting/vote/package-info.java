/** The votes of a meeting. Each is a new proposal, and its outcome comes back to the agenda. */
@NullMarked
package com.rechain.dao.proposal.meeting.vote;

import org.jspecify.annotations.NullMarked;
