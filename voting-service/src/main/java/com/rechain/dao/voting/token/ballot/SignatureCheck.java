package com.rechain.dao.voting.token.ballot;

import com.rechain.dao.tally.chain.signature.KeyRecovery;
import com.rechain.dao.tally.chain.signature.TokenBallot;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.ballot.WalletSignature;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Checks a wallet's signature of a ballot: first against the voter's key, then against the voter's
 * contract wallet. Every supported form of the typed data (EIP-712) is tried.
 */
@Startup
@ApplicationScoped
public class SignatureCheck {
    private final TypedBallots typed;
    private final KeyRecoveryPool pool;
    private final ContractSignatureCheck contracts;
    private final MeterRegistry metrics;

    SignatureCheck(
            TypedBallots typed,
            KeyRecoveryPool pool,
            ContractSignatureCheck contracts,
            MeterRegistry metrics) {
        this.typed = typed;
        this.pool = pool;
        this.contracts = contracts;
        this.metrics = metrics;
        // Register the counters at zero, so that rates include the first count.
        List.of("key", "contract", "invalid", "skipped", "busy", "unavailable")
                .forEach(this::counter);
        Gauge.builder("dao.ballot.signatures.waiting", pool, KeyRecoveryPool::waiting)
                .register(metrics);
    }

    /** Checks a signature and counts the outcome. Never blocks. */
    public CompletionStage<SignatureOutcome> check(SubmittedBallot cast, WalletSignature claimed) {
        return typed.build(cast, claimed.voter(), claimed.revision())
                .thenCompose(ballot -> check(cast, claimed, ballot))
                .thenApply(outcome -> {
                    counter(outcome.label()).increment();
                    return outcome;
                });
    }

    private CompletionStage<SignatureOutcome> check(
            SubmittedBallot cast, WalletSignature claimed, TokenBallot ballot) {
        Optional<CompletableFuture<Boolean>> recovery =
                pool.offer(() ->
                        ballot.hashes().anyMatch(hash -> isByKey(claimed, hash))
                                || isByKey(claimed, ballot.withoutToken().hash()));
        if (recovery.isEmpty()) {
            return CompletableFuture.completedStage(new SignatureOutcome.Busy());
        }
        return recovery.get()
                .thenCompose(isByKey ->
                        isByKey
                                ? CompletableFuture.completedStage(
                                        new SignatureOutcome.Valid(claimed))
                                : contracts.check(cast, claimed, ballot));
    }

    private static boolean isByKey(WalletSignature claimed, byte[] hash) {
        return KeyRecovery.isSignedBy(claimed.voter(), hash, claimed.bytes());
    }

    private Counter counter(String outcome) {
        return metrics.counter("dao.ballot.signatures", "outcome", outcome);
    }
}
