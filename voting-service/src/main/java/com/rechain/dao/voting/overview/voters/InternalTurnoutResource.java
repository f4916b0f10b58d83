package com.rechain.dao.voting.overview.voters;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.ballot.TallyRows;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.box.electorate.store.Electorate;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;

/**
 * Serves a vote's turnout to notification-service. It has no scores, so it also works while the
 * rules hide the tally.
 */
@Path("/internal/v1/proposals/{id}/turnout")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalTurnoutResource {
    private final BallotBoxes boxes;
    private final ElectorateReads electorates;
    private final PrimaryFirstReads reads;

    InternalTurnoutResource(
            BallotBoxes boxes, ElectorateReads electorates, PrimaryFirstReads reads) {
        this.boxes = boxes;
        this.electorates = electorates;
        this.reads = reads;
    }

    /** The number and weight of the eligible voters, and of the ballots cast. */
    record TurnoutView(long voters, String totalWeight, long ballots, String castWeight) {}

    @GET
    public Response turnout(@PathParam("id") UUID proposalId) {
        Box box = boxes.find(proposalId).orElse(null);
        Electorate electorate = electorates.find(proposalId).orElse(null);
        if (box == null || electorate == null) {
            return CacheableResponses.noProposal();
        }
        if (!electorate.isReady()) {
            return ProblemResponses.of(
                    PlatformProblem.STATE_CONFLICT.with("The electorate is not frozen yet."));
        }
        Eligible all = electorate.eligible();
        Count cast = reads.read(connection -> TallyRows.running(connection, box)).total();
        return Response.ok(
                        new TurnoutView(
                                all.voters(),
                                all.weight().toString(),
                                cast.ballots(),
                                cast.weight().toString()))
                .build();
    }
}
