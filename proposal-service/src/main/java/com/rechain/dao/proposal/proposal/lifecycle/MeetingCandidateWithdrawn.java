package com.rechain.dao.proposal.proposal.lifecycle;

import com.rechain.dao.platform.domain.meeting.MeetingPart;

/**
 * A candidate has withdrawn from a vote of a meeting. Fired inside this process, in a transaction.
 */
public record MeetingCandidateWithdrawn(MeetingPart part, String candidate) {}
