package com.rechain.dao.voting.casting;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.ballot.Receipt;
import io.quarkus.security.UnauthorizedException;
import io.quarkus.virtual.threads.VirtualThreads;
import io.smallrye.common.annotation.NonBlocking;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.headers.Header;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.security.SecurityRequirement;
import org.eclipse.microprofile.openapi.annotations.security.SecurityRequirementsSet;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Accepts ballots from signed-in callers, and ballots signed by a wallet. */
@Path("/api/v1/proposals/{id}/ballot")
@Tag(name = "votes")
@Produces(MediaType.APPLICATION_JSON)
public class CastBallotResource {
    private static final String SIGNATURE_DESCRIPTION =
            "The signature of the receipt, by a key of /log/keys";

    private final BoxAccess boxes;
    private final BallotService ballots;

    private final BallotResponses responses;
    private final CurrentCaller caller;
    private final ExecutorService virtualThreads;

    CastBallotResource(
            BoxAccess boxes,
            BallotService ballots,
            BallotResponses responses,
            CurrentCaller caller,
            @VirtualThreads ExecutorService virtualThreads) {
        this.boxes = boxes;
        this.ballots = ballots;

        this.responses = responses;
        this.caller = caller;
        this.virtualThreads = virtualThreads;
    }

    /**
     * Casts or replaces a ballot. The receipt is sent only after the ballot is stored durably. Runs
     * on the event loop, so that waiting for a commit needs no thread. If the box is not in memory
     * yet, it is loaded on a virtual thread first.
     */
    @PUT
    @NonBlocking
    @OptionalSignIn
    @SecurityRequirementsSet(@SecurityRequirement(name = "accessToken"))
    @SecurityRequirementsSet({})
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "castBallot",
            summary = "Casts or replaces my ballot",
            description =
                    "The response comes once the ballot is stored durably. Sending the same ballot again returns the same receipt. The form of"
                            + " choice depends on the voting system. changeOfVote says whether a ballot may be replaced."
                            + " A token vote takes voter, revision and signature in place of a sign-in, and ignores the idempotency key."
                            + " In an open vote of a meeting, a proxy holder casts a separate ballot for a giver with onBehalfOf. It never replaces the giver's own, and the giver's own replaces it.")
    @APIResponse(
            responseCode = "201",
            description = "The receipt of a first ballot",
            headers = {
                @Header(
                        name = BallotResponses.SIGNATURE_HEADER,
                        description = SIGNATURE_DESCRIPTION,
                        schema = @Schema(type = SchemaType.STRING)),
                @Header(
                        name = BallotResponses.FINGERPRINT_HEADER,
                        description = "The fingerprint of the log's key; keep it with the receipt",
                        schema = @Schema(type = SchemaType.STRING))
            },
            content = @Content(schema = @Schema(implementation = Receipt.class)))
    @APIResponse(
            responseCode = "200",
            description =
                    "The receipt of a ballot that replaced another one, or was already stored",
            headers = {
                @Header(
                        name = BallotResponses.SIGNATURE_HEADER,
                        description = SIGNATURE_DESCRIPTION,
                        schema = @Schema(type = SchemaType.STRING)),
                @Header(
                        name = BallotResponses.FINGERPRINT_HEADER,
                        description = "The fingerprint of the log's key; keep it with the receipt",
                        schema = @Schema(type = SchemaType.STRING))
            },
            content = @Content(schema = @Schema(implementation = Receipt.class)))
    @Problems("malformed-request: the body or the idempotency key does not have the expected form")
    @Problems(
            "not-eligible: no weight in the frozen electorate; in a token vote with block, balance and reason")
    @Problems("signature-required")
    @Problems("invalid-signature")
    @Problems("wrong-revision, with the revision to sign")
    @Problems("chain-unavailable: repeat the same request after Retry-After")
    @Problems("not-present: you are not checked in at the meeting of this vote")
    @Problems("not-found: no such proposal, or you may not see it")
    @Problems(
            "already-voted, with revision and castAt; without them if the giver has voted in person")
    @Problems("no-weight-left: everyone who delegated weight to you has voted in person")
    @Problems("state-conflict, with state, startsAt and endsAt")
    @Problems("invalid-ballot, with field and rule")
    @Problems("idempotency-key-reused")
    @Problems(
            "too-many-requests: too many secret or signed ballots wait for their check; repeat the same request after Retry-After")
    @Problems("internal-error: it was not stored")
    @Problems("unavailable: repeat the same request after Retry-After")
    public CompletionStage<Response> cast(
            @PathParam("id") UUID proposalId,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            BallotRequest request) {
        Caller sender = caller.find().orElse(null);
        if (sender == null && caller.tokenFlaw().isPresent()) {
            throw new UnauthorizedException();
        }
        // Respond on the event loop: signing on the writer's thread would delay its next batch.
        Context context = Vertx.currentContext();
        Executor eventLoop = task -> context.runOnContext(_ -> task.run());
        return box(proposalId, sender == null ? null : sender.userId())
                .thenCompose(box ->
                        box.isPresent()
                                ? ballots.submit(box.get(), sender, request, key)
                                        .thenApplyAsync(responses::of, eventLoop)
                                : CompletableFuture.completedStage(noBox(sender, request)))
                // A copy, which is canceled if the client disconnects; the ballot is still written.
                .toCompletableFuture();
    }

    private Response noBox(@Nullable Caller sender, BallotRequest request) {
        return sender == null && request.signature() == null
                ? responses.signInRequired()
                : CacheableResponses.noProposal();
    }

    private CompletionStage<Optional<Box>> box(UUID proposalId, @Nullable UUID userId) {
        Optional<Box> known = boxes.findInMemory(proposalId, userId);
        return known.isPresent()
                ? CompletableFuture.completedStage(known)
                : CompletableFuture.supplyAsync(
                        () -> boxes.find(proposalId, Optional.ofNullable(userId)), virtualThreads);
    }
}
