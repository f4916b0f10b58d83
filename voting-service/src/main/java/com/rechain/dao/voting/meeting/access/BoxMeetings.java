package com.rechain.dao.voting.meeting.access;

import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.http.auth.MeetingVotes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.Boxes;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;

/** Maps votes to their meetings, so that a mailed link to a meeting works only for its votes. */
@ApplicationScoped
class BoxMeetings implements MeetingVotes {
    private final Boxes boxes;

    BoxMeetings(Boxes boxes) {
        this.boxes = boxes;
    }

    @Override
    public Optional<UUID> meetingOf(UUID proposalId) {
        return boxes.find(proposalId).map(Box::meeting).map(MeetingPart::meetingId);
    }
}
