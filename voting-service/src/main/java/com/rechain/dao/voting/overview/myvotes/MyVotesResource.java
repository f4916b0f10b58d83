package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.cache.response.PageParts;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.openapi.Problems;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.ResponseHeader;
import org.jspecify.annotations.Nullable;

/** The HTTP routes to the caller's votes in all spaces. */
@Path("/api/v1")
@Tag(name = "votes")
@Authenticated
@RunOnVirtualThread
@Produces(MediaType.APPLICATION_JSON)
public class MyVotesResource {
    private final PendingVotes pending;
    private final MyVotes votes;
    private final VoteOverviews overviews;
    private final CurrentCaller caller;
    private final PageParts parts;

    MyVotesResource(
            PendingVotes pending,
            MyVotes votes,
            VoteOverviews overviews,
            CurrentCaller caller,
            PageParts parts) {
        this.parts = parts;
        this.pending = pending;
        this.votes = votes;
        this.overviews = overviews;
        this.caller = caller;
    }

    @GET
    @Path("/users/me/vote-overview")
    @Operation(
            operationId = "voteOverview",
            summary =
                    "My votes for a start page: those that await me, those I have voted on, and how they stand")
    @APIResponse(responseCode = "200", description = "The votes")
    @ResponseHeader(name = HttpHeaders.CACHE_CONTROL, value = CacheControlValues.FOR_THE_CALLER)
    public VoteOverview overview() {
        return overviews.build(caller.require().userId(), parts.isAsked());
    }

    @GET
    @Path("/users/me/pending-votes")
    @Operation(
            operationId = "pendingVotes",
            summary = "The open votes that await my ballot, the one that ends first at the top",
            description =
                    "In all spaces. A vote appears a moment after it has opened, also if you have delegated your weight, and disappears"
                            + " when you vote. A page can have fewer votes than its limit: more follow as long as there is a nextCursor.")
    @APIResponse(responseCode = "200", description = "A page of votes")
    @Problems("malformed-request: limit or cursor")
    public Page<PendingVote> pending(
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        return pending.list(caller.require().userId(), PageLimit.of(limit), cursor);
    }

    @GET
    @Path("/users/me/votes")
    @Operation(
            operationId = "myVotes",
            summary = "The votes on which I have voted, newest first",
            description =
                    "In all spaces, with the title of the proposal, my choice in words, and the outcome. /users/me/ballots has the receipts.")
    @APIResponse(responseCode = "200", description = "A page of votes")
    @Problems("malformed-request: limit or cursor")
    public Page<MyVote> votes(
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        return votes.list(caller.require().userId(), PageLimit.of(limit), cursor);
    }
}
