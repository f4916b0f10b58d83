package com.rechain.dao.voting.meeting.access;

import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.http.auth.MeetingVotes;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;

/** Maps votes to their meetings, so that a mailed link to a meeting works only for its votes. */
@ApplicationScoped
class VoteMeetingLookup implements MeetingVotes {
    private final BallotBoxes boxes;

    VoteMeetingLookup(BallotBoxes boxes) {
        this.boxes = boxes;
    }

    @Override
    public Optional<UUID> meetingOf(UUID proposalId) {
        return boxes.find(proposalId).map(Box::meeting).map(MeetingPart::meetingId);
    }
}
