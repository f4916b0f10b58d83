package com.rechain.dao.voting.overview.voters;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.box.electorate.store.Electorate;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lists the people whom notification-service should remind of a vote. */
@Path("/internal/v1/proposals/{id}/missing-voters")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalMissingVoterResource {
    private static final int MAX_PAGE_SIZE = 5_000;

    private final ElectorateReads electorates;
    private final MissingVoterReads voters;

    InternalMissingVoterResource(ElectorateReads electorates, MissingVoterReads voters) {
        this.electorates = electorates;
        this.voters = voters;
    }

    /** The people who are about to get a mail. */
    public record VotersRequest(@NotNull @Size(min = 1, max = 1000) List<@NotNull UUID> ids) {}

    /** Filters the ids to eligible voters without a ballot. Read-only, despite the POST. */
    @POST
    public RecipientPage among(
            @PathParam("id") UUID proposalId,
            @QueryParam("withRepresented") @DefaultValue("false") boolean withRepresented,
            @NotNull @Valid VotersRequest request) {
        return new RecipientPage(
                voters.among(proposalId, withRepresented, request.ids()), List.of(), null);
    }

    @GET
    public Response missing(
            @PathParam("id") UUID proposalId,
            @QueryParam("withRepresented") @DefaultValue("false") boolean withRepresented,
            @QueryParam("after") @Nullable UUID after,
            @QueryParam("limit") @DefaultValue("" + MAX_PAGE_SIZE) @Min(1) @Max(MAX_PAGE_SIZE)
                    int limit) {
        RecipientPage found = voters.find(proposalId, withRepresented, after, limit);
        if (!found.voters().isEmpty()) {
            return Response.ok(found).build();
        }
        // The electorate may have been frozen just after the first read; if so, read again.
        Optional<Electorate> electorate = electorates.find(proposalId);
        if (electorate.isEmpty()) {
            return CacheableResponses.noProposal();
        }
        return electorate.get().isReady()
                ? Response.ok(voters.find(proposalId, withRepresented, after, limit)).build()
                : ProblemResponses.of(
                        PlatformProblem.STATE_CONFLICT.with(
                                "The electorate is not frozen yet. Ask again when the vote has started."));
    }
}
