package com.rechain.dao.voting.token.ballot;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.chain.signature.TokenBallot;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.BallotRequest;
import com.rechain.dao.voting.casting.BallotResponses;
import com.rechain.dao.voting.casting.BallotService;
import com.rechain.dao.voting.casting.stored.BallotReads;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Serves the typed data (EIP-712) that a wallet signs to cast a ballot. */
@Path("/api/v1/proposals/{id}/ballot/typed-data")
@Tag(name = "votes")
@RunOnVirtualThread
@Produces(MediaType.APPLICATION_JSON)
public class TypedBallotResource {
    private final BoxAccess boxes;
    private final BallotService ballots;
    private final BallotReads reads;
    private final TypedBallots typed;
    private final BallotResponses responses;
    private final CurrentCaller caller;

    TypedBallotResource(
            BoxAccess boxes,
            BallotService ballots,
            BallotReads reads,
            TypedBallots typed,
            BallotResponses responses,
            CurrentCaller caller) {
        this.boxes = boxes;
        this.ballots = ballots;
        this.reads = reads;
        this.typed = typed;
        this.responses = responses;
        this.caller = caller;
    }

    /** A ballot for a wallet to sign. */
    public record BallotToSign(@JsonRawValue @Schema(ref = "BallotTypedData") String typedData) {}

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "ballotTypedData",
            summary = "What a wallet signs to cast a ballot in a token vote",
            description =
                    "Takes the ballot with its voter, and writes nothing. Without a revision it fills in the next one. If the rules hide"
                            + " the ballots, that is 1 unless the voter is signed in; casting then tells the right one.")
    @APIResponseSchema(value = BallotToSign.class, responseDescription = "The typed data")
    @Problems("not-found: no such proposal, or you may not see it")
    @Problems("state-conflict: this is no token vote")
    @Problems("invalid-ballot, with field and rule")
    public Response typedData(@PathParam("id") UUID proposalId, BallotRequest request) {
        return boxes.ifVisible(proposalId, box -> of(box, request));
    }

    private Response of(Box box, BallotRequest request) {
        TokenRule token = box.rules().token();
        Address voter = request.voter();
        if (token == null) {
            return ProblemResponses.of(
                    PlatformProblem.STATE_CONFLICT.with("Only token votes take signed ballots."));
        }
        if (voter == null) {
            return ProblemResponses.of(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("The ballot names no voter.")
                            .because("voter", "required", "Send the address of the wallet."));
        }
        return switch (ballots.read(box, WalletId.of(token.chainId(), voter), request, null)) {
            case Parsed.Refused<SubmittedBallot>(List<Fault> faults) ->
                    responses.invalid(faults.getFirst());
            case Parsed.Accepted<SubmittedBallot>(SubmittedBallot cast) -> {
                int revision = request.revision() == null ? nextRevision(cast) : request.revision();
                TokenBallot ballot = typed.build(cast, voter, revision).join();
                yield Response.ok(new BallotToSign(ballot.typedData().toString())).build();
            }
        };
    }

    /** Returns 1 while ballots are hidden: the true revision would reveal who has voted. */
    private int nextRevision(SubmittedBallot cast) {
        Box box = cast.box();
        boolean isHidden =
                box.hidesUntilClose()
                        && !box.rules().isSecret()
                        && caller.userId().filter(cast.voterId()::equals).isEmpty();
        return isHidden ? 1 : reads.revision(box, cast.voterId()) + 1;
    }
}
