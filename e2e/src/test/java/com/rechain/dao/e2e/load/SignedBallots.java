package com.rechain.dao.e2e.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Vote;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Token holders change their ballots in turn, about one a second. Each asks for the message to sign
 * only once, and then builds it like a program does. So across an upgrade, they keep signing the
 * type of the earlier version. A ballot that is still refused after the client's retries fails
 * {@link #close}.
 */
public final class SignedBallots implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final List<String> CHOICES = List.of("For", "Against", "Abstain");

    private final Vote vote;
    private final Consumer<JsonNode> receipts;
    private final CompletableFuture<Void> casting;
    private volatile boolean stopping;

    private record Holder(Signer wallet, JsonNode typedData) {}

    /** Starts to vote, and passes each receipt to {@code receipts}. */
    public SignedBallots(Vote vote, List<Signer> wallets, Consumer<JsonNode> receipts) {
        this.vote = vote;
        this.receipts = receipts;
        List<Holder> holders = wallets.stream().map(this::withMessage).toList();
        holders.forEach(this::cast);
        casting =
                CompletableFuture.runAsync(
                        () -> keepCasting(holders), Executors.newVirtualThreadPerTaskExecutor());
    }

    /** Stops, and waits for the ballot in flight. */
    @Override
    public void close() {
        stopping = true;
        casting.join();
    }

    private Holder withMessage(Signer wallet) {
        Map<String, Object> ballot = Map.of("voter", wallet.address(), "choice", Vote.FOR);
        JsonNode answer =
                Platform.anyone().post(vote.path() + "/ballot/typed-data", ballot).orFail().json();
        return new Holder(wallet, answer.path("typedData"));
    }

    private void keepCasting(List<Holder> holders) {
        for (int turn = 0; !stopping; turn++) {
            cast(holders.get(turn % holders.size()));
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private void cast(Holder holder) {
        ObjectNode message = (ObjectNode) holder.typedData().path("message");
        int revision = message.path("revision").intValue();
        int index = revision % CHOICES.size();
        message.put("choice", CHOICES.get(index));
        Map<String, Object> ballot =
                Map.of(
                        "voter",
                        holder.wallet().address(),
                        "choice",
                        index + 1,
                        "revision",
                        revision,
                        "signature",
                        holder.wallet().signTypedData(holder.typedData()));
        receipts.accept(Platform.anyone().put(vote.path() + "/ballot", ballot).orFail().json());
        message.put("revision", revision + 1);
    }
}
