package com.rechain.dao.voting.overview.voters;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.box.electorate.VoterLookup;
import com.rechain.dao.voting.box.electorate.VoterView;
import com.rechain.dao.voting.box.electorate.VoterView.FlowView;
import com.rechain.dao.voting.box.electorate.store.Electorate;
import com.rechain.dao.voting.box.electorate.store.ListedVoter;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Shows the electorate of a vote over HTTP: who may vote, and with what weight. */
@Path("/api/v1/proposals/{id}/electorate")
@Tag(name = "votes")
@RunOnVirtualThread
@Problems("not-found: no such proposal, or you may not see it")
public class ElectorateResource {
    private final BoxAccess access;
    private final BallotBoxes boxes;
    private final ElectorateReads electorates;
    private final VoterLookup voters;
    private final CurrentCaller caller;
    private final VoterList list;

    ElectorateResource(
            BoxAccess access,
            BallotBoxes boxes,
            ElectorateReads electorates,
            VoterLookup voters,
            CurrentCaller caller,
            VoterList list) {
        this.access = access;
        this.boxes = boxes;
        this.electorates = electorates;
        this.voters = voters;
        this.caller = caller;
        this.list = list;
    }

    @GET
    @Operation(
            operationId = "electorate",
            summary = "How many may vote, and with what total weight",
            description =
                    "Frozen when the vote starts. The numbers are null until state is READY. merkleRoot commits to the weight of every voter.")
    @APIResponseSchema(value = Electorate.class, responseDescription = "The electorate")
    public Response electorate(@PathParam("id") UUID proposalId) {
        return access.find(proposalId, caller.userId())
                .flatMap(box -> electorates.find(box.proposalId()))
                .map(electorate -> Response.ok(electorate).build())
                .orElseGet(CacheableResponses::noProposal);
    }

    /** A page of voters, for the API's description. */
    @Schema(name = "PageListedVoter")
    record VoterPage(List<ListedVoter> items, @Nullable String nextCursor) {}

    @GET
    @Path("/voters")
    @Operation(
            operationId = "voters",
            summary = "Who may vote, each with the weight from the start",
            description =
                    "Sorted by id. Invitees who count and have not joined are marked as invited.")
    @APIResponseSchema(value = VoterPage.class, responseDescription = "A page of voters")
    @Problems("malformed-request: limit or cursor")
    @Problems("not-found: no such proposal, you may not see it, or its vote has not started")
    public Response voters(
            @PathParam("id") UUID proposalId,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageLimit.of(limit);
        return access.find(proposalId, caller.userId())
                .filter(this::isFrozen)
                .map(box -> Ok.privateNoStore(list.page(box, caller.userId(), size, cursor)))
                .orElseGet(CacheableResponses::noProposal);
    }

    @GET
    @Path("/{userId}")
    @Operation(
            operationId = "voter",
            summary = "The weight of a voter on a proposal, and where it comes from",
            description =
                    "Includes the weight that others delegated to the voter, and that the voter delegated. While the tally is hidden, fields that reveal who has voted are null.")
    @APIResponseSchema(value = VoterView.class, responseDescription = "The voter")
    @Problems("not-found: no such voter or proposal, or you may not see the proposal")
    public Response voter(@PathParam("id") UUID proposalId, @PathParam("userId") UUID userId) {
        return access.find(proposalId, caller.userId())
                .flatMap(box ->
                        voters.find(box, userId, caller.userId().equals(Optional.of(userId))))
                .map(found -> Response.ok(found.view()).build())
                .orElseGet(ElectorateResource::noVoter);
    }

    /** A page of received weight, for the API's description. */
    @Schema(name = "PageFlow")
    record FlowPage(List<FlowView> items, @Nullable String nextCursor) {}

    @GET
    @Path("/{userId}/received")
    @Operation(
            operationId = "receivedWeight",
            summary = "The weight that a voter received, delegation by delegation")
    @APIResponseSchema(value = FlowPage.class, responseDescription = "A page of received weight")
    @Problems("malformed-request: limit or cursor")
    public Response received(
            @PathParam("id") UUID proposalId,
            @PathParam("userId") UUID userId,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageLimit.of(limit);
        return access.find(proposalId, caller.userId())
                .filter(this::isFrozen)
                .map(box -> received(box, userId, size, cursor))
                .map(page -> Response.ok(page).build())
                .orElseGet(CacheableResponses::noProposal);
    }

    /** An electorate that is still being written is not shown. */
    private boolean isFrozen(Box box) {
        return electorates.find(box.proposalId()).filter(Electorate::isReady).isPresent();
    }

    private Page<FlowView> received(Box box, UUID userId, int limit, @Nullable String cursor) {
        Page<FlowView> page = electorates.received(box.proposalId(), userId, limit, cursor);
        return boxes.isSealed(box) ? page.map(FlowView::sealed) : page;
    }

    private static Response noVoter() {
        return ProblemResponses.of(
                PlatformProblem.NOT_FOUND.with(
                        "There is no such voter in this proposal's electorate."));
    }
}
