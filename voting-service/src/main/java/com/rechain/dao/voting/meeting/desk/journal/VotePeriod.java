package com.rechain.dao.voting.meeting.desk.journal;

import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.meeting.floor.MeetingProgress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** The period of a meeting's vote: members who are checked in during it count as attending. */
public record VotePeriod(Instant start, Instant end) {

    /**
     * The periods of all votes that have begun, except canceled ones. None for a postal meeting,
     * whose journal closes before its votes begin.
     *
     * @param ends the end of each vote known to have ended; the others can still be extended
     */
    static List<VotePeriod> allOf(MeetingFloorState floor, Map<UUID, Instant> ends) {
        return floor.meeting().votes().stream()
                .filter(vote -> !floor.isPostal() && !MeetingVote.CANCELED.equals(vote.outcome()))
                .map(vote ->
                        new VotePeriod(
                                Objects.requireNonNullElse(vote.heldAt(), vote.openedAt()),
                                ends.getOrDefault(vote.proposalId(), Instant.MAX)))
                .toList();
    }

    /** The most recently opened vote of a live meeting, if it has no outcome yet. */
    public static Optional<MeetingVote> undecided(MeetingFloorState floor) {
        return floor.meeting().votes().reversed().stream()
                .filter(vote -> !floor.isPostal() && vote.heldAt() == null)
                .findFirst()
                .filter(vote -> vote.outcome() == null);
    }

    public static Map<UUID, Instant> ends(MeetingProgress progress) {
        return progress.statuses().values().stream()
                .filter(status -> status.endsAt().isBefore(progress.now()))
                .collect(Collectors.toMap(BoxStatus::proposalId, BoxStatus::endsAt));
    }
}
