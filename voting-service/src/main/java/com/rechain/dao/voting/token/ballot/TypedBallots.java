package com.rechain.dao.voting.token.ballot;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.benmanes.caffeine.cache.AsyncLoadingCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.signature.ChoiceWords;
import com.rechain.dao.tally.chain.signature.TokenBallot;
import com.rechain.dao.tally.chain.signature.TypedBallot;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.log.store.LogRecordRows;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/**
 * Builds the EIP-712 typed data that a wallet signs for a ballot. Like the verifier, it takes the
 * proposal's content from the vote's PUBLISHED record in the public log.
 */
@ApplicationScoped
public class TypedBallots {
    private static final int MAX_VOTES = 10_000;

    /** A record never changes, so nothing invalidates this. */
    private final AsyncLoadingCache<UUID, Content> contents;

    private record Content(String title, Instant startsAt, String hash) {}

    TypedBallots(PrimaryFirstReads reads, @VirtualThreads ExecutorService virtualThreads) {
        contents =
                Caffeine.newBuilder()
                        .maximumSize(MAX_VOTES)
                        .executor(Runnable::run)
                        .buildAsync((id, _) ->
                                CompletableFuture.supplyAsync(
                                        () -> read(reads, id), virtualThreads));
    }

    /** Builds the typed data that the voter signs for this ballot. Never blocks. */
    public CompletableFuture<TokenBallot> build(SubmittedBallot cast, Address voter, int revision) {
        Box box = cast.box();
        JsonNode chosen = StrictJson.parse(cast.choice()).orElseThrow();
        String choice = ChoiceWords.of(chosen, box.choices());
        String reason = Objects.requireNonNullElse(cast.reason(), "");
        return contents.get(box.proposalId())
                .thenApply(content ->
                        new TokenBallot(
                                new TypedBallot(
                                        voter,
                                        box.proposalId(),
                                        content.title(),
                                        choice,
                                        reason,
                                        revision,
                                        content.hash()),
                                Objects.requireNonNull(box.rules().token()),
                                content.startsAt()))
                .thenApply(
                        ballot -> ballot.withShares(box.rules().system(), chosen, box.choices()));
    }

    private static Content read(PrimaryFirstReads reads, UUID proposalId) {
        String record =
                reads.read(connection ->
                                LogRecordRows.document(
                                        connection, proposalId, VoteRecord.Kind.PUBLISHED))
                        .orElseThrow();
        JsonNode published = StrictJson.parse(record).orElseThrow();
        return new Content(
                published.path("title").asText(),
                Instant.parse(published.path("startsAt").asText()),
                TypedBallot.contentHash(published));
    }
}
