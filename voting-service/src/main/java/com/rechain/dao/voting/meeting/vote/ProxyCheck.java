package com.rechain.dao.voting.meeting.vote;

import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.casting.SubmitOutcome;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;

/**
 * Lets a proxy holder cast another member's ballot only if the frozen electorate gives them all of
 * that member's weight. Frozen delegations never change, so the check needs no lock.
 */
@ApplicationScoped
class ProxyCheck {
    private final ElectorateReads electorates;
    private final ExecutorService virtualThreads;

    ProxyCheck(ElectorateReads electorates, @VirtualThreads ExecutorService virtualThreads) {
        this.electorates = electorates;
        this.virtualThreads = virtualThreads;
    }

    /** Submits a voter's own ballot at once, and a proxy holder's after the check. Never blocks. */
    CompletionStage<SubmitOutcome> ifEntitled(
            SubmittedBallot cast,
            Function<SubmittedBallot, CompletionStage<SubmitOutcome>> submit) {
        UUID holderId = cast.holderId();
        if (holderId == null) {
            return submit.apply(cast);
        }
        return CompletableFuture.supplyAsync(
                        () ->
                                electorates.holdsAllOf(
                                        cast.box().proposalId(), holderId, cast.voterId()),
                        virtualThreads)
                .thenCompose(holds ->
                        holds ? submit.apply(cast) : CompletableFuture.completedStage(noProxy()));
    }

    private static SubmitOutcome noProxy() {
        return new SubmitOutcome.Refused(
                VotingProblem.NOT_ELIGIBLE.with(
                        "You can cast a separate ballot only for a member whose whole weight you held by proxy when this vote opened, and who holds no proxy."));
    }
}
