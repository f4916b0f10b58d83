package com.rechain.dao.voting.token.ballot;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.domain.token.WalletSignatureApi;
import com.rechain.dao.platform.domain.token.WalletSignatureApi.ContractVerdict;
import com.rechain.dao.platform.domain.token.WalletSignatureApi.SignedHash;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.signature.TokenBallot;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.Phase;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.ballot.WalletSignature;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.box.token.SignatureConfig;
import com.rechain.dao.voting.casting.stored.BallotReads;
import com.rechain.dao.voting.casting.stored.MyBallot;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Checks the signature of a contract wallet (ERC-1271). A blockchain node is called only for a
 * token holder in the electorate of an open vote.
 */
@ApplicationScoped
class ContractSignatureCheck {
    private static final Logger LOG = Logger.getLogger(ContractSignatureCheck.class);
    static final int MAX_RUNNING = 64;

    private final Semaphore running = new Semaphore(MAX_RUNNING);

    /**
     * Caches accepted signatures with their block, so a retry succeeds after a node answered late.
     */
    private final Cache<SignedHash, Long> accepted =
            Caffeine.newBuilder().maximumSize(200).expireAfterWrite(Duration.ofMinutes(1)).build();

    private final BallotBoxes boxes;
    private final ElectorateReads electorate;
    private final BallotReads ballots;
    private final WalletSignatureApi contracts;
    private final SignatureConfig config;
    private final ExecutorService virtualThreads;

    ContractSignatureCheck(
            BallotBoxes boxes,
            ElectorateReads electorate,
            BallotReads ballots,
            @RestClient WalletSignatureApi contracts,
            SignatureConfig config,
            @VirtualThreads ExecutorService virtualThreads) {
        this.boxes = boxes;
        this.electorate = electorate;
        this.ballots = ballots;
        this.contracts = contracts;
        this.config = config;
        this.virtualThreads = virtualThreads;
    }

    /**
     * Checks a signature. Completes by the deadline, or the gateway would blame this instance for a
     * slow node. Never blocks.
     */
    CompletionStage<SignatureOutcome> check(
            SubmittedBallot cast, WalletSignature claimed, TokenBallot ballot) {
        if (!running.tryAcquire()) {
            return CompletableFuture.completedStage(new SignatureOutcome.Busy());
        }
        return CompletableFuture.supplyAsync(() -> examine(cast, claimed, ballot), virtualThreads)
                .whenComplete((_, _) -> running.release())
                // Time out a copy; timing out the original would skip the release above.
                .copy()
                .completeOnTimeout(
                        new SignatureOutcome.Unavailable(),
                        config.deadline().toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    private SignatureOutcome examine(
            SubmittedBallot cast, WalletSignature claimed, TokenBallot ballot) {
        return repeat(cast, claimed)
                .or(() -> refusal(cast))
                .<SignatureOutcome>map(SignatureOutcome.Skipped::new)
                .orElseGet(() -> askContract(cast.box(), claimed, ballot));
    }

    /**
     * Resending a stored ballot with the same signature returns its receipt, even if the wallet has
     * new owners.
     */
    private Optional<CastOutcome> repeat(SubmittedBallot cast, WalletSignature claimed) {
        return ballots.findOwn(cast.box(), cast.voterId())
                .filter(stored ->
                        stored.revision() == claimed.revision()
                                && stored.current().hasSameContentAs(cast))
                .map(MyBallot::receipt)
                .filter(receipt -> signatureHash(receipt).equals(claimed.inReceipt().hash()))
                .map(CastOutcome.Repeated::new);
    }

    private static String signatureHash(String receipt) {
        return StrictJson.parse(receipt).orElseThrow().path("signatureHash").asText();
    }

    /** Refuses only for publicly known reasons, because the sender is not authenticated yet. */
    private Optional<CastOutcome> refusal(SubmittedBallot cast) {
        BoxStatus status = boxes.status(cast.box().proposalId()).orElseThrow();
        if (status.phaseAt(cast.receivedAt()) != Phase.ACTIVE) {
            return Optional.of(CastOutcome.NotOpen.at(cast.receivedAt(), status));
        }
        return electorate.isVoter(status.proposalId(), cast.voterId())
                ? Optional.empty()
                : Optional.of(new CastOutcome.NotEligible());
    }

    private SignatureOutcome askContract(Box box, WalletSignature claimed, TokenBallot ballot) {
        long chainId = Objects.requireNonNull(box.rules().token()).chainId();
        List<SignedHash> candidates =
                Stream.concat(ballot.hashes(), Stream.of(ballot.withoutToken().hash()))
                        .map(hash ->
                                new SignedHash(
                                        chainId,
                                        claimed.voter().hex(),
                                        Hex.of(hash),
                                        claimed.hex()))
                        .toList();
        try {
            Long block = acceptingBlock(candidates);
            return block == null
                    ? new SignatureOutcome.Invalid()
                    : new SignatureOutcome.Valid(claimed.acceptedAt(block));
        } catch (WebApplicationException | ProcessingException e) {
            LOG.debugf("Failed to check the signature of a contract: %s", e.toString());
            return new SignatureOutcome.Unavailable();
        }
    }

    private @Nullable Long acceptingBlock(List<SignedHash> candidates) {
        Collection<Long> known = accepted.getAllPresent(candidates).values();
        if (!known.isEmpty()) {
            return known.iterator().next();
        }
        for (SignedHash request : candidates) {
            ContractVerdict verdict = contracts.check(request);
            if (verdict.valid()) {
                accepted.put(request, Objects.requireNonNull(verdict.blockNumber()));
                return verdict.blockNumber();
            }
        }
        return null;
    }
}
