package com.rechain.dao.voting.casting;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.voting.box.Boxes;
import com.rechain.dao.voting.box.Phase;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CastResponse;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.meeting.FloorState;
import com.rechain.dao.voting.box.meeting.Floors;
import com.rechain.dao.voting.casting.stored.BallotReads;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the ballots of members who are not checked in at their meeting. A refusal is always read
 * from the primary.
 */
@ApplicationScoped
class PresenceCheck {
    private final Floors floors;
    private final Boxes boxes;
    private final BallotReads ballots;
    private final ExecutorService virtualThreads;

    PresenceCheck(
            Floors floors,
            Boxes boxes,
            BallotReads ballots,
            @VirtualThreads ExecutorService virtualThreads) {
        this.boxes = boxes;
        this.floors = floors;
        this.ballots = ballots;
        this.virtualThreads = virtualThreads;
    }

    /** Submits the ballot unless its voter is excluded or absent. Never blocks. */
    CompletionStage<SubmitOutcome> ifPresent(
            SubmittedBallot cast,
            Function<SubmittedBallot, CompletionStage<SubmitOutcome>> submit) {
        MeetingPart part = cast.box().meeting();
        if (part != null && part.excluded().contains(cast.senderId())) {
            return CompletableFuture.completedStage(new SubmitOutcome.Excluded());
        }
        UUID meetingId = meetingToAttend(cast);
        if (meetingId == null || isIn(floors.known(meetingId), cast)) {
            return submit.apply(cast);
        }
        return CompletableFuture.supplyAsync(() -> refusal(cast), virtualThreads)
                .thenCompose(refusal ->
                        refusal.map(CompletableFuture::completedStage)
                                .orElseGet(() -> submit.apply(cast)));
    }

    /** Checking in does not help in a vote that is over, so its state is the answer then. */
    private Optional<SubmitOutcome> refusal(SubmittedBallot cast) {
        if (!refuses(cast)) {
            return Optional.empty();
        }
        Instant at = cast.receivedAt();
        return Optional.of(
                boxes.status(cast.box().proposalId())
                        .filter(status ->
                                status.phaseAt(at) != Phase.ACTIVE
                                        && status.phaseAt(at) != Phase.PENDING)
                        .<SubmitOutcome>map(status ->
                                new SubmitOutcome.Decided(
                                        CastResponse.of(
                                                new CastOutcome.NotOpen(
                                                        status.nameAt(at),
                                                        status.startsAt(),
                                                        status.endsAt()))))
                        .orElseGet(SubmitOutcome.NotPresent::new));
    }

    boolean refuses(SubmittedBallot cast) {
        UUID meetingId = meetingToAttend(cast);
        return meetingId != null
                && !isIn(floors.find(meetingId), cast)
                && !isIn(floors.read(meetingId), cast)
                && !isStored(cast);
    }

    /** A phone that repeats a stored ballot after its owner has left still gets the receipt. */
    private boolean isStored(SubmittedBallot cast) {
        return ballots.mine(cast.box(), cast.voterId())
                .filter(stored -> stored.current().says(cast))
                .isPresent();
    }

    private static @Nullable UUID meetingToAttend(SubmittedBallot cast) {
        MeetingPart part = cast.box().meeting();
        return part == null || part.form() == MeetingForm.POSTAL ? null : part.meetingId();
    }

    private static boolean isIn(Optional<FloorState> floor, SubmittedBallot cast) {
        return floor.isPresent() && floor.get().desk().present().contains(cast.senderId());
    }
}
