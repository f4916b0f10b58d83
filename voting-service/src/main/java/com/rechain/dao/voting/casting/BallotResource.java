package com.rechain.dao.voting.casting;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.casting.stored.BallotReads;
import com.rechain.dao.voting.casting.stored.MyBallot;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Reads and previews the caller's ballot on a proposal. */
@Path("/api/v1/proposals/{id}/ballot")
@Tag(name = "votes")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
public class BallotResource {

    private final BoxAccess boxes;
    private final BallotService ballots;
    private final BallotReads reads;
    private final BallotResponses responses;
    private final CurrentCaller caller;

    BallotResource(
            BoxAccess boxes,
            BallotService ballots,
            BallotReads reads,
            BallotResponses responses,
            CurrentCaller caller) {
        this.boxes = boxes;
        this.ballots = ballots;
        this.reads = reads;
        this.responses = responses;
        this.caller = caller;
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
