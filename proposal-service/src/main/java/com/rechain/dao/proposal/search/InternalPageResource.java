package com.rechain.dao.proposal.search;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;

/**
 * Shows voting-service a published proposal as members see it, for the minutes that auditors read.
 */
@Path("/internal/v1/proposals/{id}/page")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalPageResource {
    private final ProposalReads proposals;

    InternalPageResource(ProposalReads proposals) {
        this.proposals = proposals;
    }

    @GET
    public Response proposal(@PathParam("id") UUID id) {
        return proposals
                .published(id)
                .map(proposal -> Response.ok(proposal.json()).build())
                .orElseGet(() ->
                        ProblemResponses.of(
                                PlatformProblem.NOT_FOUND.with(
                                        "There is no published proposal with this id.")));
    }
}
