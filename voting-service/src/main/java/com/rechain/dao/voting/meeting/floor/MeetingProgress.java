package com.rechain.dao.voting.meeting.floor;

import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.meeting.AgendaVote;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A meeting with the status of each of its votes. It is cheap to read, because it has no counts.
 *
 * @param statuses by proposal; a vote that has just been published may lack its box
 */
public record MeetingProgress(MeetingFloorState floor, Map<UUID, BoxStatus> statuses, Instant now) {
    public List<AgendaVote> votes() {
        return AgendaVote.allOf(floor.meeting());
    }

    public List<AgendaVote> openVotes() {
        return votes().stream().filter(vote -> phase(vote).isOpen()).toList();
    }

    /** Whether a vote of a live meeting is published, and waits for its electorate. */
    public boolean isOpening() {
        return !floor.isPostal()
                && votes().stream().anyMatch(vote -> phase(vote) == FloorPhase.PENDING);
    }

    /** The subject of the open vote, or else the one that the chair has called. */
    public @Nullable UUID subjectId() {
        List<AgendaVote> open = openVotes();
        return floor.isPostal() || open.isEmpty() ? floor.subjectId() : open.getLast().subjectId();
    }

    /** The last vote on the current subject that has a box, unless the text has changed since. */
    public Optional<AgendaVote> current() {
        UUID subjectId = subjectId();
        return votes().reversed().stream()
                .filter(vote ->
                        vote.subjectId().equals(subjectId) && statuses.containsKey(vote.id()))
                .findFirst()
                .filter(vote -> !isOnAnOlderText(vote));
    }

    /** Whether the text was amended or corrected after this vote, which decided nothing. */
    private static boolean isOnAnOlderText(AgendaVote placed) {
        MeetingVote vote = placed.vote();
        MeetingAmendment amendment = placed.amendment();
        MeetingText text = amendment == null ? placed.item().text() : amendment.text();
        return vote.countsForNothing()
                && vote.kind() != MeetingVote.VoteKind.SECOND_ROUND
                && !vote.textHash().equals(text.hash());
    }

    BoxStatus status(AgendaVote vote) {
        return Objects.requireNonNull(statuses.get(vote.id()));
    }

    public FloorPhase phase(AgendaVote vote) {
        BoxStatus status = statuses.get(vote.id());
        if (status == null) {
            return vote.vote().outcome() == null ? FloorPhase.PENDING : FloorPhase.CANCELED;
        }
        return status.state() == BoxState.AWAITING_PAPER
                ? FloorPhase.PAPER
                : FloorPhase.valueOf(status.phaseAt(now).name());
    }

    /**
     * The states of all votes.
     *
     * @param current the current vote, whose ballot count is newer than the meeting's copy
     */
    List<FloorVoteState> states(@Nullable FloorVote current) {
        return votes().stream()
                .map(vote ->
                        new FloorVoteState(
                                vote.id(),
                                vote.item().id(),
                                vote.amendmentId(),
                                phase(vote),
                                statuses.containsKey(vote.id()) ? status(vote).outcome() : null,
                                current != null && current.proposalId().equals(vote.id())
                                        ? current.noBallots()
                                        : vote.vote().noBallots()))
                .toList();
    }

    /** The earliest future end of a vote, when its phase changes without a write. */
    public Optional<Instant> nextEnd() {
        return statuses.values().stream()
                .map(BoxStatus::endsAt)
                .filter(now::isBefore)
                .min(Comparator.naturalOrder());
    }

    /** Whether anything other than ballots and the journal has changed. */
    public boolean hasMovedSince(MeetingProgress earlier) {
        return floor.meeting().version() != earlier.floor.meeting().version()
                || !Objects.equals(subjectId(), earlier.subjectId())
                || !statuses.equals(earlier.statuses)
                || !states(null).equals(earlier.states(null));
    }
}
