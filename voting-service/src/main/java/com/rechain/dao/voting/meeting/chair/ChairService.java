package com.rechain.dao.voting.meeting.chair;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.WithdrawalRows;
import com.rechain.dao.voting.box.meeting.AgendaVote;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.meeting.floor.FloorPhase;
import com.rechain.dao.voting.meeting.floor.MeetingFloorMetrics;
import com.rechain.dao.voting.meeting.floor.MeetingFloorReads;
import com.rechain.dao.voting.meeting.floor.MeetingProgress;
import com.rechain.dao.voting.meeting.floor.OutcomeReporter;
import com.rechain.dao.voting.meeting.register.MemberRegisterCache;
import com.rechain.dao.voting.meeting.request.FieldProblems;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/** Carries out the chair's actions in a meeting. It refuses to move on while a vote is open. */
@ApplicationScoped
class ChairService {
    private final MeetingsApi meetings;
    private final MeetingFloors floors;
    private final MeetingFloorReads reads;
    private final MemberRegisterCache registers;
    private final OutcomeReporter outcomes;
    private final BoxOpener opener;
    private final PostalRepeatCheck postal;
    private final VoteEndService ends;
    private final BallotBoxes boxes;
    private final MeetingFloorMetrics metrics;
    private final Primary primary;

    ChairService(
            @RestClient MeetingsApi meetings,
            MeetingFloors floors,
            MeetingFloorReads reads,
            MemberRegisterCache registers,
            OutcomeReporter outcomes,
            BoxOpener opener,
            PostalRepeatCheck postal,
            VoteEndService ends,
            BallotBoxes boxes,
            MeetingFloorMetrics metrics,
            Primary primary) {
        this.primary = primary;
        this.meetings = meetings;
        this.floors = floors;
        this.reads = reads;
        this.registers = registers;
        this.outcomes = outcomes;
        this.opener = opener;
        this.postal = postal;
        this.ends = ends;
        this.boxes = boxes;
        this.metrics = metrics;
    }

    void call(MeetingFloorState floor, @Nullable UUID subjectId) {
        Meeting meeting = floor.meeting();
        requireLive(floor);
        if (subjectId != null
                && meeting.item(subjectId).isEmpty()
                && meeting.amendment(subjectId).isEmpty()) {
            throw FieldProblems.of(
                    "subjectId", "agenda", "The meeting has no item or amendment with this id.");
        }
        requireNoOtherVote(floor, subjectId);
        floors.setSubject(floor.id(), subjectId);
    }

    /**
     * Publishes the vote, creates its box and freezes its electorate. A repeated request continues
     * with the same vote. proposal-service refuses if another vote has opened since {@code floor}
     * was read.
     */
    void open(MeetingFloorState floor, UUID by, OpenVoteRequest request) {
        long startedAt = System.nanoTime();
        MeetingsApi.Opening opening =
                request.toOpening(by, floor.meeting(), withdrawn(floor, request.subjectId()));
        if (floor.isPostal()) {
            postal.requireAllowed(floor, opening);
        } else {
            requireLive(floor);
        }
        requireNoOtherVote(floor, opening.subjectId());
        // Check only new exclusions: inherited ones may have left the space.
        registers.require(
                floor,
                "excluded",
                opening.excluded().stream()
                        .filter(id -> !request.inheritedExclusions(floor.meeting()).contains(id))
                        .toList());
        outcomes.report(floor);
        MeetingsApi.Opened opened = meetings.open(floor.id(), opening);
        opener.open(floors.store(opened.meeting()).meeting(), opened.publication());
        if (!floor.isPostal() && !opening.subjectId().equals(floor.subjectId())) {
            floors.setSubject(floor.id(), opening.subjectId());
        }
        metrics.recordOpening(startedAt);
    }

    /** Extends all votes of a postal meeting. A repeated request extends any that failed. */
    void extend(MeetingFloorState floor, UUID by, Instant endsAt) {
        MeetingProgress progress = reads.progress(floor);
        List<AgendaVote> open = progress.openVotes();
        if (!floor.isPostal()
                || open.isEmpty()
                || open.stream().anyMatch(vote -> progress.phase(vote) != FloorPhase.ACTIVE)) {
            throw floor.refusal("Only a postal meeting can be extended, while its votes are open.");
        }
        List<Box> openBoxes =
                open.stream().map(vote -> boxes.find(vote.id()).orElseThrow()).toList();
        VoteEndService.requireLater(
                openBoxes.getFirst(), floor.meeting().details().endsAt(), endsAt);
        Meeting extended = meetings.extend(floor.id(), new MeetingsApi.Extension(by, endsAt));
        openBoxes.forEach(box -> ends.extend(box, by, extended.details().endsAt()));
        floors.store(extended);
    }

    void end(MeetingFloorState floor, UUID by) {
        requireNoOtherVote(floor, null);
        outcomes.report(floor);
        floors.store(meetings.end(floor.id(), new MeetingsApi.Act(by)));
    }

    void resume(MeetingFloorState floor, UUID by) {
        floors.store(meetings.resume(floor.id(), new MeetingsApi.Act(by)));
    }

    /** The candidates who withdrew in the item's last vote; proposal-service may not know yet. */
    private List<String> withdrawn(MeetingFloorState floor, UUID subjectId) {
        return floor.meeting().item(subjectId).stream()
                .flatMap(item -> item.votes().reversed().stream().limit(1))
                .flatMap(last -> boxes.find(last.proposalId()).stream())
                .filter(box -> box.rules().isElection())
                .flatMap(box ->
                        primary.call(connection -> WithdrawalRows.find(connection, box)).stream()
                                .map(choice -> box.choices().get(choice - 1)))
                .toList();
    }

    private static void requireLive(MeetingFloorState floor) {
        if (floor.isPostal()) {
            throw floor.refusal("All votes of a postal meeting open by themselves.");
        }
        if (floor.isOver()) {
            throw floor.refusal("The minutes are finished, or the meeting was called off.");
        }
    }

    private void requireNoOtherVote(MeetingFloorState floor, @Nullable UUID subjectId) {
        for (AgendaVote vote : reads.progress(floor).openVotes()) {
            if (!vote.subjectId().equals(subjectId)) {
                throw new ProblemException(
                        VotingProblem.VOTE_OPEN
                                .with("Another vote of the meeting is open. It must end first.")
                                .and("proposalId", vote.id()));
            }
        }
    }
}
