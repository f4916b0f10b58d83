package com.rechain.dao.voting.casting;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.meeting.FloorState;
import com.rechain.dao.voting.box.meeting.Floors;
import com.rechain.dao.voting.casting.stored.BallotReads;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.enterprise.context.ApplicationScoped;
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
    private final BallotReads ballots;
    private final ExecutorService virtualThreads;

    PresenceCheck(
            Floors floors, BallotReads ballots, @VirtualThreads ExecutorService virtualThreads) {
        this.floors = floors;
        this.ballots = ballots;
        this.virtualThreads = virtualThreads;
    }

    /** Submits the ballot unless its voter is absent. Never blocks. */
    CompletionStage<SubmitOutcome> ifPresent(
            SubmittedBallot cast,
            Function<SubmittedBallot, CompletionStage<SubmitOutcome>> submit) {
        UUID meetingId = meetingToAttend(cast);
        if (meetingId == null || isIn(floors.known(meetingId), cast)) {
            return submit.apply(cast);
        }
        return CompletableFuture.supplyAsync(() -> refuses(cast), virtualThreads)
                .thenCompose(refused ->
                        refused
                                ? CompletableFuture.completedStage(new SubmitOutcome.NotPresent())
                                : submit.apply(cast));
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
        return floor.isPresent() && floor.get().desk().present().contains(cast.voterId());
    }
}
