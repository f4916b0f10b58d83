package com.rechain.dao.voting.casting.stored;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.access.HiddenTallyCheck;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lists the ballots of a proposal, and the ballots of the caller. */
@Path("/api/v1")
@Tag(name = "votes")
@RunOnVirtualThread
@Produces(MediaType.APPLICATION_JSON)
@Problems("malformed-request: limit or cursor")
public class BallotListResource {
    private final BoxAccess access;
    private final HiddenTallyCheck hiddenTallyCheck;
    private final BallotReads ballots;
    private final CurrentCaller caller;

    BallotListResource(
            BoxAccess access,
            HiddenTallyCheck hiddenTallyCheck,
            BallotReads ballots,
            CurrentCaller caller) {
        this.access = access;
        this.hiddenTallyCheck = hiddenTallyCheck;
        this.ballots = ballots;
        this.caller = caller;
    }

    /** A page of public ballots, for the API's description. */
    @Schema(name = "PagePublicBallot")
    record BallotPage(List<PublicBallot> items, @Nullable String nextCursor) {}

    @GET
    @Path("/proposals/{id}/ballots")
    @Operation(
            operationId = "ballots",
            summary = "The ballots of a proposal as they stand, newest first",
            description =
                    "The current ballot of each voter, with its reason and weight, sorted by each voter's first ballot: a replaced ballot"
                            + " keeps its place. If the rules hide the tally, ballots are hidden too, until the vote is closed or"
                            + " canceled. Those of a secret vote are listed at all times, without their choices.")
    @APIResponseSchema(value = BallotPage.class, responseDescription = "A page of ballots")
    @Problems("not-found: no such proposal, or you may not see it")
    @Problems("result-sealed: hidden until voting closes")
    public Response ofProposal(
            @PathParam("id") UUID proposalId,
            @Parameter(
                            description =
                                    "Sorts a vote of token holders by weight. A ballot that loses weight between two pages can appear twice")
                    @QueryParam("largestFirst")
                    @DefaultValue("false")
                    boolean largestFirst,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageLimit.of(limit);
        return access.ifVisible(
                proposalId,
                box ->
                        hiddenTallyCheck
                                .refusalOfBallots(box)
                                .map(ProblemResponses::of)
                                .orElseGet(() -> page(box, largestFirst, size, cursor)));
    }

    private Response page(Box box, boolean largestFirst, int size, @Nullable String cursor) {
        return Response.ok(
                        largestFirst && box.kind().sortsBallotsByWeight()
                                ? ballots.byWeight(box, size, cursor)
                                : ballots.ofProposal(box, size, cursor))
                .header(HttpHeaders.CACHE_CONTROL, access.cacheControl(box))
                .build();
    }

    @GET
    @Path("/users/me/ballots")
    @Authenticated
    @Operation(
            operationId = "myBallots",
            summary =
                    "My ballots on all proposals as they stand, newest first, with their receipts")
    @APIResponse(responseCode = "200", description = "A page of ballots")
    public Page<MyBallot> mine(
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        return ballots.ofVoter(caller.require().userId(), PageLimit.of(limit), cursor);
    }
}
