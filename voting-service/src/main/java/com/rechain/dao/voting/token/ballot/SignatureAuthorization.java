package com.rechain.dao.voting.token.ballot;

import static java.util.concurrent.CompletableFuture.completedStage;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CastResponse;
import com.rechain.dao.voting.box.ballot.CurrentBallot;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.ballot.WalletSignature;
import com.rechain.dao.voting.box.kind.ForVoteKind;
import com.rechain.dao.voting.box.token.TokenKind;
import com.rechain.dao.voting.casting.BallotAuthorization;
import com.rechain.dao.voting.casting.BallotRequest;
import com.rechain.dao.voting.casting.BallotService;
import com.rechain.dao.voting.casting.SubmitOutcome;
import com.rechain.dao.voting.casting.SubmitOutcome.Decided;
import com.rechain.dao.voting.casting.SubmitOutcome.RefusedSignature;
import com.rechain.dao.voting.casting.writer.decision.BallotDecision;
import com.rechain.dao.voting.token.holder.TokenHolderLookup;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes and stores the ballots of token votes. The wallet's signature alone identifies the
 * voter, and the signed revision number makes a retry safe. An idempotency key is ignored: it is
 * not signed, so others could use it up.
 */
@ApplicationScoped
@ForVoteKind(TokenKind.class)
class SignatureAuthorization implements BallotAuthorization {
    private final BallotService ballots;
    private final SignatureCheck signatures;
    private final TokenHolderLookup holders;
    private final ExecutorService virtualThreads;

    SignatureAuthorization(
            BallotService ballots,
            SignatureCheck signatures,
            TokenHolderLookup holders,
            @VirtualThreads ExecutorService virtualThreads) {
        this.ballots = ballots;
        this.signatures = signatures;
        this.holders = holders;
        this.virtualThreads = virtualThreads;
    }

    @Override
    public CompletionStage<SubmitOutcome> submit(
            Box box, @Nullable Caller sender, BallotRequest request, @Nullable String key) {
        TokenRule token = Objects.requireNonNull(box.rules().token());
        WalletSignature claimed = request.claimedSignature().orElse(null);
        if (claimed == null) {
            return completedStage(new SubmitOutcome.Refused(SignatureProblems.required()));
        }
        return switch (ballots.read(
                box, WalletId.of(token.chainId(), claimed.voter()), request, null)) {
            case Parsed.Refused<SubmittedBallot>(List<Fault> faults) ->
                    completedStage(new SubmitOutcome.Invalid(faults.getFirst()));
            case Parsed.Accepted<SubmittedBallot>(SubmittedBallot cast) ->
                    signatures
                            .check(cast, claimed)
                            .thenCompose(checked -> storeIfValid(cast, checked))
                            .thenCompose(outcome -> explained(outcome, box, claimed.voter()));
        };
    }

    private CompletionStage<SubmitOutcome> storeIfValid(
            SubmittedBallot cast, SignatureOutcome checked) {
        return switch (checked) {
            case SignatureOutcome.Valid(WalletSignature signature) ->
                    cast.encrypted() == null
                            ? ballots.store(cast.signedWith(signature))
                            : storeSecret(cast.signedWith(signature));
            case SignatureOutcome.Skipped(CastOutcome outcome) -> decided(outcome);
            case SignatureOutcome.Invalid _ ->
                    completedStage(new RefusedSignature(SignatureProblems.invalid()));
            case SignatureOutcome.Busy _ -> completedStage(new SubmitOutcome.Busy());
            case SignatureOutcome.Unavailable _ ->
                    completedStage(new RefusedSignature(SignatureProblems.unchecked()));
        };
    }

    /** Rejects replays first, so that they cannot take the voter's single slot for proof checks. */
    private CompletionStage<SubmitOutcome> storeSecret(SubmittedBallot cast) {
        return CompletableFuture.supplyAsync(() -> ballots.forecast(cast), virtualThreads)
                .thenCompose(decision ->
                        switch (decision) {
                            case BallotDecision.First _, BallotDecision.Replace _ ->
                                    ballots.store(cast);
                            case BallotDecision.Repeat(CurrentBallot current) ->
                                    decided(new CastOutcome.Repeated(current.receipt()));
                            case BallotDecision.Refusal refusal -> decided(refusal.outcome());
                        });
    }

    /** Adds the block and balance to the error for a wallet that is not eligible. */
    private CompletionStage<SubmitOutcome> explained(
            SubmitOutcome outcome, Box box, Address voter) {
        return outcome instanceof Decided(CastResponse response)
                        && response.outcome() instanceof CastOutcome.NotEligible
                ? CompletableFuture.supplyAsync(
                        () ->
                                holders.find(box, voter)
                                        .map(SignatureProblems::notListed)
                                        .<SubmitOutcome>map(RefusedSignature::new)
                                        .orElse(outcome),
                        virtualThreads)
                : completedStage(outcome);
    }

    private static CompletionStage<SubmitOutcome> decided(CastOutcome outcome) {
        return completedStage(new Decided(CastResponse.of(outcome)));
    }
}
