package com.rechain.dao.notification.facts.copy;

import com.rechain.dao.notification.facts.kind.VoteKind;
import com.rechain.dao.notification.facts.kind.VoteKinds;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A published proposal.
 *
 * @param startedAt when voting began; null before that
 * @param meetingForm null unless it is a vote of a meeting
 * @param byToken whether the holders of an ERC-20 token vote; the members of the space only follow
 *     it
 */
public record KnownProposal(
        UUID id,
        UUID spaceId,
        UUID authorId,
        long number,
        String title,
        VotePhase phase,
        @Nullable Instant startedAt,
        Instant endsAt,
        @Nullable MeetingForm meetingForm,
        boolean byToken) {

    public VoteKind kind() {
        return VoteKinds.of(meetingForm, byToken);
    }

    /** Whether people can vote at {@code now}. */
    public boolean isOpenAt(Instant now) {
        return phase == VotePhase.OPEN && now.isBefore(endsAt);
    }
}
