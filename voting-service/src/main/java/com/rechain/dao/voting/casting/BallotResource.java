package com.rechain.dao.voting.casting;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.voting.box.access.BoxAccess;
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
@RunOnVirtualThread
@Problems("not-found: no such proposal, or you may not see it")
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
    @Operation(
            operationId = "myBallot",
            summary = "My current ballot on a proposal, with its receipt")
    @APIResponseSchema(value = MyBallot.class, responseDescription = "The ballot")
    @Problems("not-found: no such proposal, you may not see it, or you have no ballot on it")
    public Response mine(@PathParam("id") UUID proposalId) {
        UUID voterId = caller.require().userId();
        return boxes.ifVisible(
                proposalId,
                box ->
                        reads.findOwn(box, voterId)
                                .map(Ok::privateNoStore)
                                .orElseGet(responses::noBallot));
    }

    @DELETE
    @Operation(
            operationId = "withdrawBallot",
            summary = "Refuses to withdraw my ballot",
            description = "No rules allow withdrawing a ballot yet. A ballot can be replaced.")
    // Without any @APIResponse, Quarkus would describe a success.
    @APIResponse(responseCode = "400", description = "Bad Request")
    @Problems("withdrawal-not-allowed")
    public Response withdraw(@PathParam("id") UUID proposalId) {
        return boxes.ifVisible(proposalId, _ -> responses.notWithdrawable());
    }

    @POST
    @Path("/preview")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "previewBallot",
            summary = "What would happen if I cast this ballot now",
            description =
                    "Writes nothing, and the result may change. The outcome is FIRST, REPLACE or REPEAT if the ballot would be accepted; otherwise"
                            + " NOT_ELIGIBLE, NO_WEIGHT_LEFT, ALREADY_VOTED, NOT_OPEN or NOT_PRESENT.")
    @APIResponseSchema(value = BallotPreview.class, responseDescription = "The preview")
    @Problems("invalid-ballot, with field and rule")
    public Response preview(@PathParam("id") UUID proposalId, BallotRequest request) {
        UUID voterId = caller.require().userId();
        return boxes.ifVisible(proposalId, box -> response(ballots.preview(box, voterId, request)));
    }

    private Response response(Parsed<BallotPreview> outcome) {
        return switch (outcome) {
            case Parsed.Refused<BallotPreview>(var faults) -> responses.invalid(faults.getFirst());
            case Parsed.Accepted<BallotPreview>(var preview) -> Response.ok(preview).build();
        };
    }
}
