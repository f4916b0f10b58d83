package com.rechain.dao.proposal.proposal.publication;

import com.rechain.dao.platform.http.internal.InternalOnly;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Serves summaries of published proposals to the other services. */
@Path("/internal/v1/votes")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalVoteResource {
    private static final int MAX_PAGE_SIZE = 1_000;

    private final VoteSummaries votes;

    InternalVoteResource(VoteSummaries votes) {
        this.votes = votes;
    }

    /** The votes that were found. */
    public record Votes(List<VoteSummary> votes) {
        public Votes {
            votes = List.copyOf(votes);
        }
    }

    /** Returns the summaries of these proposals. Unpublished ones are left out. */
    @GET
    public Votes votes(@QueryParam("id") @Size(min = 1, max = 100) List<String> ids) {
        return new Votes(votes.find(ids.stream().map(UUID::fromString).toList()));
    }

    /** Proposals by their numbers in a space. */
    public record Numbers(List<Long> numbers) {}

    /** The proposals that block a change of the space's weight decimals. */
    @GET
    @Path("/waiting-with-amounts")
    public Numbers waitingWithAmounts(@QueryParam("spaceId") @NotNull UUID spaceId) {
        return new Numbers(votes.waitingWithAmounts(spaceId));
    }

    /** Votes that are running, by id. A page with fewer than {@code limit} is the last one. */
    @GET
    @Path("/running")
    public Votes running(
            @QueryParam("after") @Nullable UUID after,
            @QueryParam("limit") @DefaultValue("" + MAX_PAGE_SIZE) @Min(1) @Max(MAX_PAGE_SIZE)
                    int limit) {
        return new Votes(votes.running(after, limit));
    }
}
