package com.rechain.dao.voting.meeting.vote;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.Phase;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CastResponse;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.kind.ForVoteKind;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.box.meeting.MeetingKind;
import com.rechain.dao.voting.casting.BallotAuthorization;
import com.rechain.dao.voting.casting.BallotRequest;
import com.rechain.dao.voting.casting.BallotResponses;
import com.rechain.dao.voting.casting.BallotService;
import com.rechain.dao.voting.casting.SubmitOutcome;
import com.rechain.dao.voting.casting.stored.BallotReads;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes and stores the ballots of a meeting: the sender must be signed in, not excluded and,
 * in a live meeting, checked in. An absence is confirmed on the primary before a ballot is refused.
 */
@ApplicationScoped
@ForVoteKind(MeetingKind.class)
class AttendanceAuthorization implements BallotAuthorization {
    private final BallotService casting;
    private final ProxyCheck proxies;
    private final MeetingFloors floors;
    private final BallotBoxes boxes;
    private final BallotReads ballots;
    private final ExecutorService virtualThreads;

    AttendanceAuthorization(
            BallotService casting,
            ProxyCheck proxies,
            MeetingFloors floors,
            BallotBoxes boxes,
            BallotReads ballots,
            @VirtualThreads ExecutorService virtualThreads) {
        this.casting = casting;
        this.proxies = proxies;
        this.boxes = boxes;
        this.floors = floors;
        this.ballots = ballots;
        this.virtualThreads = virtualThreads;
    }

    @Override
    public CompletionStage<SubmitOutcome> submit(
            Box box, @Nullable Caller sender, BallotRequest request, @Nullable String key) {
        return casting.submitSignedIn(
                box, sender, request, key, cast -> proxies.ifEntitled(cast, this::storeIfPresent));
    }

    /** Stores the ballot unless its sender is excluded or absent. Never blocks. */
    private CompletionStage<SubmitOutcome> storeIfPresent(SubmittedBallot cast) {
        if (cast.box().kind().excludedMembers().contains(cast.senderId())) {
            return CompletableFuture.completedStage(excluded());
        }
        UUID meetingId = meetingToAttend(cast);
        if (meetingId == null || isCheckedIn(floors.findInMemory(meetingId), cast)) {
            return casting.store(cast);
        }
        return CompletableFuture.supplyAsync(() -> refusal(cast), virtualThreads)
                .thenCompose(refusal ->
                        refusal.map(CompletableFuture::completedStage)
                                .orElseGet(() -> casting.store(cast)));
    }

    /**
     * Refuses an absent voter. If the vote is over, reports that, since checking in cannot help.
     */
    private Optional<SubmitOutcome> refusal(SubmittedBallot cast) {
        if (!mustCheckIn(cast)) {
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
                                        CastResponse.of(CastOutcome.NotOpen.at(at, status))))
                        .orElseGet(AttendanceAuthorization::notPresent));
    }

    @Override
    public boolean mustCheckIn(SubmittedBallot cast) {
        UUID meetingId = meetingToAttend(cast);
        return meetingId != null
                && !isCheckedIn(floors.find(meetingId), cast)
                && !isCheckedIn(floors.read(meetingId), cast)
                && !isStored(cast);
    }

    /** A retry of a stored ballot still gets its receipt after the voter has left. */
    private boolean isStored(SubmittedBallot cast) {
        return ballots.findOwn(cast.box(), cast.voterId())
                .filter(stored -> stored.current().hasSameContentAs(cast))
                .isPresent();
    }

    private static SubmitOutcome excluded() {
        return new SubmitOutcome.Refused(
                BallotResponses.notEligible(
                        "You are excluded from this vote, and the proxies that you hold do not count in it."));
    }

    private static SubmitOutcome notPresent() {
        return new SubmitOutcome.Refused(
                VotingProblem.NOT_PRESENT.with(
                        "Only members who attend the meeting can vote. Ask the desk to check you in; an online or hybrid meeting you can also join yourself."));
    }

    private static @Nullable UUID meetingToAttend(SubmittedBallot cast) {
        MeetingPart part = cast.box().meeting();
        return part == null || part.form() == MeetingForm.POSTAL ? null : part.meetingId();
    }

    private static boolean isCheckedIn(Optional<MeetingFloorState> floor, SubmittedBallot cast) {
        return floor.isPresent() && floor.get().desk().present().contains(cast.senderId());
    }
}
