package com.rechain.dao.voting.casting;

import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CastResponse;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import com.rechain.dao.voting.casting.writer.queue.BallotWriter;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;

/**
 * Passes ballots to the writer. If one is refused as not eligible and invited people may vote, it
 * adds the voter to the electorate (if they accepted an invitation) and retries.
 */
@ApplicationScoped
class InviteeBallotWriter {
    private final BallotWriter writer;
    private final InviteeService invitees;
    private final ExecutorService virtualThreads;

    InviteeBallotWriter(
            BallotWriter writer,
            InviteeService invitees,
            @VirtualThreads ExecutorService virtualThreads) {
        this.writer = writer;
        this.invitees = invitees;
        this.virtualThreads = virtualThreads;
    }

    /** Casts a ballot, with one retry for an invitee. Never blocks. */
    CompletionStage<CastResponse> cast(SubmittedBallot cast) {
        CompletionStage<CastResponse> written = writer.cast(cast);
        return cast.box().rules().inviteesEligible()
                ? written.thenCompose(response -> orAsInvitee(cast, response))
                : written;
    }

    private CompletionStage<CastResponse> orAsInvitee(SubmittedBallot cast, CastResponse first) {
        if (!(first.outcome() instanceof CastOutcome.NotEligible)) {
            return CompletableFuture.completedStage(first);
        }
        return CompletableFuture.supplyAsync(
                        () -> invitees.admit(cast.voterId(), cast.box()), virtualThreads)
                .thenCompose(admission ->
                        switch (admission) {
                            case INVITED -> writer.cast(cast);
                            case NOT_INVITED -> CompletableFuture.completedStage(first);
                            case UNKNOWN ->
                                    CompletableFuture.completedStage(
                                            CastResponse.of(new CastOutcome.Unavailable()));
                        });
    }
}
