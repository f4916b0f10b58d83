package com.rechain.dao.voting.casting;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.ballot.CastResponse;
import com.rechain.dao.voting.box.ballot.Receipt;
import com.rechain.dao.voting.casting.stored.BallotReads;
import com.rechain.dao.voting.casting.stored.MyBallot;
import io.quarkus.security.Authenticated;
import io.quarkus.virtual.threads.VirtualThreads;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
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
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The caller's ballot on a proposal. */
@Path("/api/v1/proposals/{id}/ballot")
@Tag(name = "votes")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
public class BallotResource {
    private static final String SIGNATURE = "The signature of the receipt, by a key of /log/keys";

    private final BoxAccess boxes;
    private final BallotService ballots;
    private final BallotReads reads;
    private final BallotResponses responses;
    private final CurrentCaller caller;
    private final ExecutorService virtualThreads;

    BallotResource(
            BoxAccess boxes,
            BallotService ballots,
            BallotReads reads,
            BallotResponses responses,
            CurrentCaller caller,
            @VirtualThreads ExecutorService virtualThreads) {
        this.boxes = boxes;
        this.ballots = ballots;
        this.reads = reads;
        this.responses = responses;
        this.caller = caller;
        this.virtualThreads = virtualThreads;
    }

    /**
     * Casts or replaces the caller's ballot. The receipt is sent only after the ballot is stored
     * durably. Runs on the event loop, so that waiting for a commit needs no thread. If the box is
     * not in memory yet, it is loaded on a virtual thread first.
     */
    @PUT
    @NonBlocking
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "castBallot",
            summary = "Casts or replaces my ballot",
            description =
                    "The response comes once the ballot is stored durably. Sending the same ballot again returns the same receipt. The form of"
                            + " choice depends on the voting system. changeOfVote says whether a ballot may be replaced.")
    @APIResponse(
            responseCode = "201",
            description = "The receipt of a first ballot",
            headers = {
                @Header(
                        name = BallotResponses.SIGNATURE_HEADER,
                        description = SIGNATURE,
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
                        description = SIGNATURE,
                        schema = @Schema(type = SchemaType.STRING)),
                @Header(
                        name = BallotResponses.FINGERPRINT_HEADER,
                        description = "The fingerprint of the log's key; keep it with the receipt",
                        schema = @Schema(type = SchemaType.STRING))
            },
            content = @Content(schema = @Schema(implementation = Receipt.class)))
    @Problems("malformed-request: the body or the idempotency key does not have the expected form")
    @Problems("not-eligible: no weight in the frozen electorate")
    @Problems("not-present: you are not checked in at the meeting of this vote")
    @Problems("not-found: no such proposal, or you may not see it")
    @Problems("already-voted, with revision and castAt")
    @Problems("no-weight-left: everyone who delegated weight to you has voted in person")
    @Problems("state-conflict, with state, startsAt and endsAt")
    @Problems("invalid-ballot, with field and rule")
    @Problems("idempotency-key-reused")
    @Problems(
            "too-many-requests: too many secret ballots wait for their check; repeat the same request after Retry-After")
    @Problems("internal-error: it was not stored")
    @Problems("unavailable: repeat the same request after Retry-After")
    public CompletionStage<Response> cast(
            @PathParam("id") UUID proposalId,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            BallotRequest request) {
        Caller voter = caller.require();
        UUID voterId = voter.userId();
        // Signing a receipt on the writer's thread would delay its next batch.
        Context context = Vertx.currentContext();
        Executor eventLoop = task -> context.runOnContext(_ -> task.run());
        return box(proposalId, voterId)
                .thenCompose(box ->
                        box.isPresent()
                                ? ballots.submit(
                                                box.get(),
                                                voterId,
                                                request,
                                                key,
                                                voter.hasBallotLink())
                                        .thenApplyAsync(this::response, eventLoop)
                                : CompletableFuture.completedStage(CacheableResponses.noProposal()))
                // A copy, which is canceled if the client disconnects; the ballot is still written.
                .toCompletableFuture();
    }

    private CompletionStage<Optional<Box>> box(UUID proposalId, UUID voterId) {
        Optional<Box> known = boxes.known(proposalId, voterId);
        return known.isPresent()
                ? CompletableFuture.completedStage(known)
                : CompletableFuture.supplyAsync(
                        () -> boxes.find(proposalId, Optional.of(voterId)), virtualThreads);
    }

    private Response response(SubmitOutcome outcome) {
        return switch (outcome) {
            case SubmitOutcome.Invalid(Fault broken) -> responses.invalid(broken);
            case SubmitOutcome.Busy _ -> responses.busy();
            case SubmitOutcome.NotPresent _ -> responses.notPresent();
            case SubmitOutcome.Decided(CastResponse response) -> responses.of(response);
        };
    }

    @GET
    @RunOnVirtualThread
    @Operation(
            operationId = "myBallot",
            summary = "My current ballot on a proposal, with its receipt")
    @APIResponseSchema(value = MyBallot.class, responseDescription = "The ballot")
    @Problems("not-found: no such proposal, you may not see it, or you have no ballot on it")
    public Response mine(@PathParam("id") UUID proposalId) {
        UUID voterId = caller.require().userId();
        return boxes.find(proposalId, Optional.of(voterId))
                .map(box ->
                        reads.mine(box, voterId)
                                .map(ballot ->
                                        Response.ok(ballot)
                                                .header("Cache-Control", "private, no-store")
                                                .build())
                                .orElseGet(responses::noBallot))
                .orElseGet(CacheableResponses::noProposal);
    }

    @DELETE
    @RunOnVirtualThread
    @Operation(
            operationId = "withdrawBallot",
            summary = "Refuses to withdraw my ballot",
            description = "No rules allow withdrawing a ballot yet. A ballot can be replaced.")
    // Without any @APIResponse, Quarkus would describe a success.
    @APIResponse(responseCode = "400", description = "Bad Request")
    @Problems("not-found: no such proposal, or you may not see it")
    @Problems("withdrawal-not-allowed")
    public Response withdraw(@PathParam("id") UUID proposalId) {
        return boxes.find(proposalId, caller.userId())
                .map(_ -> responses.notWithdrawable())
                .orElseGet(CacheableResponses::noProposal);
    }

    @POST
    @RunOnVirtualThread
    @Path("/preview")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "previewBallot",
            summary = "What would happen if I cast this ballot now",
            description =
                    "Writes nothing, and the result may change. The outcome is FIRST, REPLACE or REPEAT if the ballot would be accepted; otherwise"
                            + " NOT_ELIGIBLE, NO_WEIGHT_LEFT, ALREADY_VOTED, NOT_OPEN or NOT_PRESENT.")
    @APIResponseSchema(value = BallotPreview.class, responseDescription = "The preview")
    @Problems("not-found: no such proposal, or you may not see it")
    @Problems("invalid-ballot, with field and rule")
    public Response preview(@PathParam("id") UUID proposalId, BallotRequest request) {
        UUID voterId = caller.require().userId();
        Optional<Box> box = boxes.find(proposalId, Optional.of(voterId));
        if (box.isEmpty()) {
            return CacheableResponses.noProposal();
        }
        return switch (ballots.preview(box.get(), voterId, request)) {
            case PreviewOutcome.Invalid(Fault broken) -> responses.invalid(broken);
            case PreviewOutcome.Previewed(BallotPreview preview) -> Response.ok(preview).build();
        };
    }
}
