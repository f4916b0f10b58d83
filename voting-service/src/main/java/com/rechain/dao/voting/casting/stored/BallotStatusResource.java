package com.rechain.dao.voting.casting.stored;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.electorate.VoterView;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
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
import org.jspecify.annotations.Nullable;

/** The HTTP route that shows whether the caller can vote on a proposal, and has voted. */
@Path("/api/v1/proposals/{id}/ballot/status")
@Tag(name = "votes")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class BallotStatusResource {
    private final BoxAccess boxes;
    private final CurrentCaller caller;
    private final BallotStatusReads statuses;

    BallotStatusResource(BoxAccess boxes, CurrentCaller caller, BallotStatusReads statuses) {
        this.statuses = statuses;
        this.boxes = boxes;
        this.caller = caller;
    }

    /** The caller's weight and ballot. */
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record BallotStatus(
            @Schema(description = "Null if I am not in the electorate") @Nullable VoterView voter,
            @Schema(description = "Null if I have not voted") @Nullable MyBallot ballot,
            @JsonInclude(JsonInclude.Include.NON_NULL)
                    @Schema(
                            description =
                                    "The separate ballots that I have cast for givers of proxies, unless their own have replaced them; missing if there are none")
                    @Nullable List<MyBallot> forGivers) {

        BallotStatus(@Nullable VoterView voter, @Nullable MyBallot ballot) {
            this(voter, ballot, null);
        }
    }

    @GET
    @Operation(
            operationId = "ballotStatus",
            summary = "My weight on a proposal and my ballot, as far as I have them")
    @APIResponseSchema(value = BallotStatus.class, responseDescription = "The status")
    @Problems("not-found: no such proposal, or you may not see it")
    public Response status(@PathParam("id") UUID proposalId) {
        UUID voterId = caller.require().userId();
        return boxes.ifVisible(proposalId, box -> Ok.privateNoStore(statuses.find(box, voterId)));
    }
}
