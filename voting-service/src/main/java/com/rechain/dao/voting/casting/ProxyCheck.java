package com.rechain.dao.voting.casting;

import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;

/**
 * Lets a proxy holder cast a giver's ballot only if the frozen electorate gives them all of that
 * ballot's weight. Flows never change, so the check needs no lock.
 */
@ApplicationScoped
class ProxyCheck {
    private final ElectorateReads electorates;
    private final ExecutorService virtualThreads;

    ProxyCheck(ElectorateReads electorates, @VirtualThreads ExecutorService virtualThreads) {
        this.electorates = electorates;
        this.virtualThreads = virtualThreads;
    }

    /** Submits a voter's own ballot at once, and a holder's after the check. Never blocks. */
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
                        holds
                                ? submit.apply(cast)
                                : CompletableFuture.completedStage(new SubmitOutcome.NoProxy()));
    }
}
